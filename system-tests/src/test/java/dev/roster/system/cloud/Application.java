package dev.roster.system.cloud;

import dev.roster.system.cloud.Members.Edge;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The application {@code Branch} with one family of clients, on one line of Spring Boot. */
record Application(Clients clients, String line) {

    private static final Path SOURCE = Path.of("spring-cloud/clients/Branch.java");

    /** What a test need not wait for: with their defaults the clients take over a minute to notice a change. */
    private static final List<String> SHORT_INTERVALS = List.of("eureka.client.registry-fetch-interval-seconds=1",
            "eureka.client.cache-refresh-executor-exponential-back-off-bound=2",
            "eureka.instance.lease-renewal-interval-in-seconds=2", "spring.cloud.consul.config.watch.wait-time=1",
            "spring.cloud.consul.discovery.health-check-interval=2s", "spring.cloud.consul.discovery.heartbeat.ttl=6s",
            "spring.cloud.loadbalancer.cache.ttl=1s");

    enum Clients {
        /** Spring Cloud Netflix and Config. */
        NETFLIX("consul|validat"),

        /** Spring Cloud Consul, for discovery and configuration. */
        CONSUL("eureka|netflix|cloud-config|starter-config|httpclient5|httpcore5"),

        /** Spring Cloud Alibaba, for discovery and configuration by Nacos. */
        ALIBABA("eureka|consul"),

        STARTER("webflux|netty|integration");

        private final Pattern otherJars;

        Clients(String otherJars) {
            this.otherJars = Pattern.compile(otherJars);
        }
    }

    String name() {
        return clients.name().toLowerCase(Locale.ROOT) + line.replace(".", "");
    }

    /** Compiles it for a test that starts it itself, and returns its class path. */
    String compile(Path directory) throws IOException {
        return SpringProcess.compile(SOURCE, jars(), directory);
    }

    private List<Path> jars() throws IOException {
        String module = switch (clients) {
            case NETFLIX, CONSUL -> "spring-cloud/clients/clients-" + line;
            case ALIBABA -> "spring-cloud/alibaba";
            case STARTER -> "boot-lines/boot-" + line;
        };
        return SpringProcess.jars(module).stream()
                .filter(jar -> !clients.otherJars.matcher(jar.getFileName().toString()).find()).toList();
    }

    SpringProcess start(Path directory, Members members, Balancer consul, boolean shortIntervals) throws IOException {
        List<String> properties = new ArrayList<>(List.of("spring.application.name=" + name(),
                "management.endpoints.web.exposure.include=health,refresh",
                // Consul's applications are called by default. Those of two lines send heartbeats instead.
                "spring.cloud.consul.discovery.heartbeat.enabled=" + List.of("3.5", "4.1").contains(line)));
        properties.addAll(addressesAndCredentials(members, consul));
        if (shortIntervals) {
            properties.addAll(SHORT_INTERVALS);
        }
        return start(directory, properties);
    }

    SpringProcess start(Path directory, List<String> properties) throws IOException {
        return SpringProcess.start(SOURCE, "branch.Branch", jars(), directory.resolve(name()), properties);
    }

    private List<String> addressesAndCredentials(Members members, Balancer consul) {
        String token = members.token();
        return switch (clients) {
            case NETFLIX -> List.of("spring.config.import=configserver:", "eureka.instance.hostname=127.0.0.1",
                    "eureka.client.service-url.defaultZone="
                            + urls("http://app:" + token + "@127.0.0.1:%d/eureka/", members.ports(Edge.EUREKA)),
                    "spring.cloud.config.uri=" + urls("http://127.0.0.1:%d", members.ports(Edge.CONFIG)),
                    "spring.cloud.config.password=" + token);
            case CONSUL -> List.of("spring.config.import=consul:", "spring.cloud.consul.discovery.hostname=127.0.0.1",
                    "spring.cloud.consul.host=127.0.0.1", "spring.cloud.consul.port=" + consul.port(),
                    "spring.cloud.consul.discovery.acl-token=" + token,
                    "spring.cloud.consul.config.acl-token=" + token);
            case ALIBABA -> List.of("spring.config.import=nacos:application.properties,nacos:" + name() + ".properties",
                    "spring.cloud.nacos.server-addr=" + urls("127.0.0.1:%d", members.nacosPorts()),
                    "spring.cloud.nacos.discovery.ip=127.0.0.1",
                    "spring.cloud.nacos.username=app", "spring.cloud.nacos.password=" + token,
                    "spring.cloud.nacos.config.timeout=60000",
                    // A busy machine may take longer than the 3 s that the first registration has. The client repeats it.
                    "spring.cloud.nacos.discovery.fail-fast=false");
            case STARTER -> List.of("spring.config.import=roster:", "roster.client.token=" + token,
                    "roster.client.addresses=" + urls("http://127.0.0.1:%d", members.ports(Edge.API)),
                    "roster.client.last-good.enabled=false", "roster.config.timeout=60s");
        };
    }

    private static String urls(String form, List<Integer> ports) {
        return ports.stream().map(form::formatted).collect(Collectors.joining(","));
    }
}
