# The server's image. From the project's folder, after './mvnw -Dquick -pl registry-server -am package':
#
#   docker build -f docker/Dockerfile -t roster:0.4.0 .
#
# It stands on 'minimal': a Java run time made of JDK, and the libraries that this needs. BASE may instead be any image with a Java 25
# run time on its PATH; docker/build-local-base makes one without a registry. No step needs a shell in it. docker/README.md says how to
# run the image and why it is as it is.
ARG JDK=eclipse-temurin:25.0.5.1_2-jdk-noble@sha256:c7eef3dfeb81468533ea48c67bddaa8c7ca916454259e4d0d734d12bcff8e125
ARG BASE=

# 1. The run time, on nothing. These two stages are skipped if BASE is given.
FROM ${JDK} AS runtime
COPY packaging/modules packaging/make-runtime packaging/make-image-root /build/
RUN sh /build/make-image-root "$JAVA_HOME" /image

FROM scratch AS minimal
COPY --from=runtime /image/ /
ENV JAVA_HOME=/opt/java \
    PATH=/opt/java/bin \
    LANG=C.UTF-8

# 2. The distribution, with the libraries apart because they seldom change. Spring AOT is skipped if BASE has no compiler.
FROM ${BASE:-$JDK} AS assembly
COPY registry-server/target/registry-server-0.4.0-exec.jar /build/roster.jar
WORKDIR /build/data
RUN ["java", "-jar", "/build/roster.jar", "assemble", "/build/server", "--spring-aot", "--libraries=/build/libraries"]

# 3. The image, but for the cache: '--target small' ends here.
FROM ${BASE:-minimal} AS small
COPY LICENSE NOTICE /opt/roster/
COPY --from=assembly /build/libraries/ /opt/roster/
COPY --from=assembly /build/server/ /opt/roster/
COPY --from=assembly --chown=7400:7400 /build/data/ /var/lib/roster/
WORKDIR /var/lib/roster
ENV SERVER_ADDRESS=0.0.0.0 \
    ROSTER_DATADIR=/var/lib/roster
EXPOSE 7400 7401
VOLUME /var/lib/roster
USER 7400:7400
ENTRYPOINT ["java", "@/opt/roster/jvm.options", "-XX:Flags=/opt/roster/container.flags", "-jar", "/opt/roster/roster.jar"]

# 4. The AOT cache, trained on a temporary cluster under load.
FROM small AS training
USER 0
RUN ["java", "-jar", "/opt/roster/roster.jar", "optimize", "--train=cluster"]

# 5. Both together.
FROM small
COPY --from=training /opt/roster/start-up.aot /opt/roster/start-up.crc32 /opt/roster/
