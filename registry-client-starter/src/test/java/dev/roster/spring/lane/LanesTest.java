package dev.roster.spring.lane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.roster.spring.testing.Applications;
import dev.roster.spring.testing.Contexts;
import dev.roster.spring.testing.FakeRoster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;

/** One application between a client and instances that return their id and the baggage that they received. */
class LanesTest {
    @RegisterExtension
    final Applications applications = new Applications().with("roster.discovery.lookup-timeout", "60s");
    private final FakeRoster roster = applications.roster();
    private final List<HttpServer> servers = new ArrayList<>();
    private RestClient client;

    @BeforeEach
    void register() throws IOException {
        serve("stock", "base", "");
        serve("stock.roster-lanes", "blue", "\"lane\": \"blue\"");
        applications.with("outside", "http://127.0.0.1:" + servers.get(0).getAddress().getPort());
    }

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    private void serve(String service, String id, String metadata) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            byte[] body = (id + " " + exchange.getRequestHeaders().getOrDefault("baggage", List.of())
                    + (exchange.getRequestHeaders().containsKey("X-Lane") ? " X-Lane" : ""))
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        servers.add(server);
        roster.register(service, id, "127.0.0.1", server.getAddress().getPort(), "z", metadata);
    }

    private void start(WebApplicationType type, String... arguments) {
        // Reactor's automatic propagation would stay on for all later tests of this JVM. RoutingAndLanesIT covers it.
        applications.with("spring.reactor.context-propagation", "limited");
        client = RestClient.create("http://127.0.0.1:"
                + applications.run(type, Application.class, arguments).getEnvironment()
                        .getProperty("local.server.port"));
    }

    private void startGateway(String... arguments) {
        String gateway = "spring.cloud.gateway.server.webflux.";
        applications.with(gateway + "routes[0].id", "in").with(gateway + "routes[0].uri", "lb://stock")
                .with(gateway + "routes[0].predicates[0]", "Path=/in").with(gateway + "routes[1].id", "out")
                .with(gateway + "routes[1].uri", "${outside}").with(gateway + "routes[1].predicates[0]", "Path=/out");
        start(WebApplicationType.REACTIVE,
                Stream.concat(Stream.of("--" + gateway + "enabled=true"), Stream.of(arguments)).toArray(String[]::new));
    }

    private String get(String path, String header, String value) {
        return client.get().uri(path).header(header, value).retrieve().body(String.class);
    }

    @Test
    void aServicePassesTheMarkToLoadBalancedCallsOnly() {
        start(WebApplicationType.SERVLET, "--roster.lanes.enabled=true", "--roster.lanes.edge=false");

        assertThat(get("/blocking", "baggage", "a=1, roster-lane = blue;p")).isEqualTo("blue [roster-lane=blue,a=1]");
        assertThat(get("/blocking", "baggage", "a=1,roster-lane=red")).isEqualTo("base [roster-lane=red,a=1]");
        assertThat(get("/blocking", "baggage", "a=1,roster-lane=%0a")).isEqualTo("base [a=1]");
        assertThat(get("/blocking", "baggage", "a=1")).isEqualTo("base [a=1]");
        assertThat(get("/executor", "baggage", "a=1,roster-lane=blue")).isEqualTo("blue [roster-lane=blue,a=1]");
        assertThat(get("/direct", "baggage", "a=1,roster-lane=blue")).isEqualTo("base [a=1]");
    }

    @Test
    void aGatewayMarksByItsHeaderAlone() {
        startGateway("--roster.lanes.enabled=true", "--roster.lanes.header=X-Lane");

        assertThat(get("/in", "x-lane", "blue")).isEqualTo("blue [roster-lane=blue]");
        assertThat(get("/reactive", "X-Lane", "blue")).isEqualTo("blue [roster-lane=blue]");
        assertThat(get("/in", "baggage", "roster-lane=blue,a=1")).isEqualTo("base [a=1]");
        assertThat(get("/out", "X-Lane", "blue")).isEqualTo("base []");
    }

    @Test
    void aGatewayWithoutLanesDropsMarks() {
        startGateway();

        assertThat(get("/in", "baggage", "roster-lane=blue")).isEqualTo("base []");
        assertThat(roster.watches()).noneMatch(watch -> watch.contains("roster-lanes"));
    }

    @Test
    void anInstanceOfALaneRegistersApartAndCallsInItsLane() {
        start(WebApplicationType.SERVLET, "--roster.lanes.enabled=true", "--roster.lanes.name=blue",
                "--roster.discovery.service-name=cart");

        await().atMost(Duration.ofSeconds(60)).until(() -> roster.instances("cart.roster-lanes").size() == 1);
        assertThat(roster.instances("cart")).isEmpty();
        assertThat(get("/blocking", "baggage", "a=1")).isEqualTo("blue [roster-lane=blue,a=1]");
    }

    @Test
    void rejectsSettingsThatCannotWork() {
        assertThatThrownBy(() -> new RosterLaneProperties(false, "blue", null, null))
                .hasMessage("roster.lanes.name needs roster.lanes.enabled=true");
        assertThatThrownBy(() -> new RosterLaneProperties(true, "a b", null, null)).hasMessageContaining("'a b'");
        Contexts.of(applications.lastGood()).withConfiguration(AutoConfigurations.of(RosterLaneAutoConfiguration.class))
                .withPropertyValues("roster.lanes.enabled=true")
                .withClassLoader(new FilteredClassLoader("io.micrometer.context"))
                .run(context -> assertThat(context).getFailure()
                        .hasMessageContaining("io.micrometer:context-propagation"));
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import(Endpoints.class)
    static class Application {
        @Bean
        @LoadBalanced
        RestClient.Builder restClients() {
            return RestClient.builder();
        }

        @Bean
        @LoadBalanced
        WebClient.Builder webClients() {
            return WebClient.builder();
        }
    }

    /** Forwards the baggage that it sees to every host, as a tracer does. */
    @RestController
    record Endpoints(RestClient.Builder restClients, WebClient.Builder webClients, Environment environment) {

        @GetMapping("/blocking")
        String blocking(@RequestHeader("baggage") String baggage) {
            return restClients.build().get().uri("http://stock").header("baggage", baggage).retrieve()
                    .body(String.class);
        }

        @GetMapping("/executor")
        Callable<String> executor(@RequestHeader("baggage") String baggage) {
            return () -> blocking(baggage);
        }

        @GetMapping("/direct")
        String direct(@RequestHeader("baggage") String baggage) {
            return RestClient.create(environment.getProperty("outside")).get().header("baggage", baggage).retrieve()
                    .body(String.class);
        }

        @GetMapping("/reactive")
        Mono<String> reactive() {
            return Mono.delay(Duration.ofMillis(1))
                    .flatMap(tick -> webClients.build().get().uri("http://stock").retrieve().bodyToMono(String.class));
        }
    }
}
