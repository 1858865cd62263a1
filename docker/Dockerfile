# The server's image. From the project's folder, after './mvnw -Dquick -pl registry-server -am package':
#
#   docker build -f docker/Dockerfile -t roster:0.3.0 .
#
# It stands on 'minimal': a Java run time made of JDK, and the libraries that this needs. BASE may instead be any image with a Java 25
# run time on its PATH; docker/build-local-base makes one without a registry. No step needs a shell in it. docker/README.md says how to
# run the image and why it is as it is.
ARG JDK=eclipse-temurin:25.0.5.1_2-jdk-noble@sha256:c7eef3dfeb81468533ea48c67bddaa8c7ca916454259e4d0d734d12bcff8e125
ARG BASE=

# 1. The run time, on nothing. Docker's old builder goes through these stages even if BASE is given. So they stand on BASE then, and
#    make nothing: ONBUILD runs only in a stage that stands on 'jdk'.
FROM ${BASE:-$JDK} AS jdk
COPY packaging/modules packaging/make-runtime packaging/make-image-root /build/
ONBUILD RUN sh /build/make-image-root "$JAVA_HOME" /image

FROM ${BASE:-jdk} AS runtime
WORKDIR /image

FROM scratch AS minimal
COPY --from=runtime /image/ /
ENV JAVA_HOME=/opt/java \
    PATH=/opt/java/bin \
    LANG=C.UTF-8

# 2. Apart by how often they change: libraries seldom, our classes always. Spring AOT is skipped if BASE has no compiler.
FROM ${BASE:-$JDK} AS layers
COPY registry-server/target/registry-server-0.3.0-exec.jar /build/roster.jar
WORKDIR /build/data
RUN ["java", "-Djarmode=tools", "-jar", "/build/roster.jar", "extract", "--layers", "--destination", "/build/layers"]
WORKDIR /build/layers
RUN ["java", "-cp", "application/roster.jar:application/lib/*:dependencies/lib/*:snapshot-dependencies/lib/*", "dev.roster.server.boot.SpringAotCompiler"]

# 3. The image, but for the cache: '--target small' ends here.
FROM ${BASE:-minimal} AS small
COPY registry-server/jvm.options registry-server/few-cores.flags LICENSE NOTICE /opt/roster/
COPY --from=layers /build/layers/dependencies/ /opt/roster/
COPY --from=layers /build/layers/snapshot-dependencies/ /opt/roster/
COPY --from=layers /build/layers/application/ /opt/roster/
COPY --from=layers --chown=7400:7400 /build/data/ /var/lib/roster/
WORKDIR /var/lib/roster
ENV SERVER_ADDRESS=0.0.0.0 \
    ROSTER_DATADIR=/var/lib/roster
EXPOSE 7400 7401
VOLUME /var/lib/roster
USER 7400:7400
ENTRYPOINT ["java", "@/opt/roster/jvm.options", "-XX:+UseCompactObjectHeaders", "-XX:Flags=/opt/roster/few-cores.flags", "-XX:MaxRAMPercentage=60", "-XX:+ExitOnOutOfMemoryError", "-jar", "/opt/roster/roster.jar"]

# 4. The AOT cache, trained on a temporary cluster under load.
FROM small AS training
RUN ["java", "@/opt/roster/jvm.options", "-XX:+UseCompactObjectHeaders", "-XX:Flags=/opt/roster/few-cores.flags", "-cp", "/opt/roster/roster.jar", "dev.roster.server.cli.CacheTraining", "/tmp/start-up.aot", "cluster"]

# 5. Both together.
FROM small
COPY --from=training /tmp/start-up.aot /opt/roster/
ENTRYPOINT ["java", "@/opt/roster/jvm.options", "-XX:+UseCompactObjectHeaders", "-XX:Flags=/opt/roster/few-cores.flags", "-XX:AOTCache=/opt/roster/start-up.aot", "-XX:MaxRAMPercentage=60", "-XX:+ExitOnOutOfMemoryError", "-jar", "/opt/roster/roster.jar"]
