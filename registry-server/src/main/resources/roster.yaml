# Defaults of the server, for everything that Spring Boot decides otherwise. Any of it can be set differently in a file
# roster.yaml in the working directory, in the environment or on the command line (docs/reference/properties.md).

spring:
  application:
    name: roster
    # Stands in every line of the log: those of several members are often read together.
    group: ${roster.cluster.member:}
  main:
    web-application-type: servlet
  threads:
    virtual:
      enabled: true
  lifecycle:
    timeout-per-shutdown-phase: 10s
  servlet:
    multipart:
      enabled: false
  mvc:
    formcontent:
      # It would read forms that nobody takes, before it is known who sends them.
      filter:
        enabled: false

server:
  address: 127.0.0.1
  port: 7400
  # Headers that say where a request came from are believed only from the networks in roster.http.trusted-proxies.
  forward-headers-strategy: none
  max-http-request-header-size: 16KB
  jetty:
    # A watch sends progress every 10 s, so a connection that is silent for a minute is dead.
    connection-idle-timeout: 60s
    # A form of the console: a document of 1 MiB, percent-encoded.
    max-http-form-post-size: 4MB
    threads:
      # Virtual threads, so that many requests may wait for the store at once.
      max: 4096

management:
  metrics:
    web:
      server:
        # Some two hundred operations and pages; beyond the limit those that are asked for last have no metrics.
        max-uri-tags: 500
    system:
      diskspace:
        # What fills is the disk with the data, which need not be that of the working directory.
        paths: ${roster.data-dir:./data}
  health:
    diskspace:
      path: ${roster.data-dir:./data}
  endpoints:
    web:
      exposure:
        include: health, info, metrics, prometheus
  endpoint:
    health:
      show-details: never
      probes:
        enabled: true
      group:
        liveness:
          include: livenessState, engine
        readiness:
          include: readinessState, cluster
        # For balancers that tell readers from writers.
        readers:
          include: readinessState, reads
        writers:
          include: readinessState, cluster, writes
          status:
            order: DOWN, OUT_OF_SERVICE, READ_ONLY, UP, UNKNOWN
            http-mapping:
              DOWN: 503
              OUT_OF_SERVICE: 503
              READ_ONLY: 503

logging:
  structured:
    ecs:
      service:
        node-name: ${roster.cluster.member:}
  level:
    # What these say at every start is in the report that the server prints itself.
    org.eclipse.jetty: warn
    io.atomix: warn
    # They tell of every connection to a Git repository. Why a fetch has failed is logged once.
    org.apache.sshd: error
    org.eclipse.jgit: error
    # It tells of every export that fails. That the collector takes no traces is logged once.
    io.opentelemetry: "off"
    # Whoever reaches the port of a foreign protocol could fill the log with stack traces of what they have sent.
    io.grpc.netty.NettyServerTransport.connections: warn
    io.grpc.netty.NettyServerHandler: error
    io.grpc.netty.NettyServerStream: error
    # They say with each refused call, several times a second, that a member is away: RollCall says it once.
    io.atomix.protocols.raft.roles.FollowerRole: error
    io.atomix.protocols.raft.roles.CandidateRole: error
    io.atomix.protocols.raft.roles.LeaderAppender: error
    # What keeps the server from starting is told once, in words; Jetty would tell it before, as a stack trace.
    org.eclipse.jetty.ee11.webapp.WebAppContext: error
    org.springframework.boot.jetty: warn
    org.springframework.boot.web: error
    org.springframework.boot.autoconfigure.logging: warn
    org.springframework.web.servlet.DispatcherServlet: warn
