# The image of a sample, made of its folder 'target'. README.md has the commands.
ARG BASE=eclipse-temurin:25-jre
FROM $BASE
COPY *-sample-0.4.0-exec.jar /opt/application.jar
USER 10001
# No shell, so that Java is process 1 and gets SIGTERM.
ENTRYPOINT ["java", "-XX:MaxRAMPercentage=60", "-XX:+ExitOnOutOfMemoryError", "-jar", "/opt/application.jar"]
