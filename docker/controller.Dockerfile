# The Kubernetes controller's image. It shares the server's layers, which the nodes have anyway. From the project's folder, after
# building the server's image and './mvnw -Dquick -pl kubernetes-controller -am package':
#
#   docker build -f docker/controller.Dockerfile -t roster-controller:0.4.0 .
ARG SERVER=roster:0.4.0

FROM ${SERVER}
COPY kubernetes-controller/jvm.options /opt/roster-controller/
COPY kubernetes-controller/target/kubernetes-controller-0.4.0-exec.jar /opt/roster-controller/controller.jar
EXPOSE 7402
ENTRYPOINT ["java", "@/opt/roster-controller/jvm.options", "-jar", "/opt/roster-controller/controller.jar"]
