package dev.roster.spring.registration;

import java.util.List;
import org.springframework.core.env.Environment;

/** The server whose address, port and TLS setting an application registers by default. */
enum MainServer {
    NONE, WEB, GRPC;

    /** Returns the property that binds the server to an address. */
    String addressProperty(Environment environment) {
        // Spring gRPC before 1.1 has "host", and an "address" that includes the port.
        List<String> names = this == GRPC
                ? List.of("spring.grpc.server.address", "spring.grpc.server.host")
                : List.of();
        return names.stream().filter(environment::containsProperty).findFirst().orElse("server.address");
    }

    /** Returns the host in the value of that property; empty for all addresses. */
    String hostOf(String address) {
        return this == GRPC
                ? address.replaceFirst("^unix:.*|^\\*(:\\d+)?$", "")
                        .replaceFirst("^([^:]*|\\[.*]):\\d+$", "$1")
                : address;
    }

    boolean usesTls(Environment environment) {
        String prefix = this == GRPC ? "spring.grpc.server.ssl." : "server.ssl.";
        return environment.getProperty(prefix + "enabled", Boolean.class,
                environment.containsProperty(prefix + "bundle") || environment.containsProperty(prefix + "key-store")
                        || environment.containsProperty(prefix + "certificate"));
    }
}
