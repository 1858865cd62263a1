package dev.roster.spring.config.live;

import static dev.roster.api.config.PropertyState.IN_EFFECT;
import static dev.roster.api.config.PropertyState.REJECTED;
import static dev.roster.api.config.PropertyState.UNKNOWN;
import static dev.roster.spring.config.live.RunningItem.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.PropertyState;
import dev.roster.spring.testing.Applications;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.gateway.event.RefreshRoutesEvent;
import org.springframework.cloud.gateway.filter.WeightCalculatorWebFilter;
import org.springframework.cloud.gateway.filter.ratelimit.AbstractRateLimiter;
import org.springframework.cloud.gateway.filter.ratelimit.KeyResolver;
import org.springframework.cloud.gateway.route.Route;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.support.ConfigurationService;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What the WebFlux gateway responds after its routes have changed. */
class GatewayRoutesTest {
    private static final String GATEWAY = "spring.cloud.gateway.server.webflux.";
    private static final String ROUTES = GATEWAY + "routes";

    @RegisterExtension
    final Applications applications = new Applications().with("roster.discovery.register", "false");

    private ConfigurableApplicationContext context;

    @Test
    void aRouteThatLeavesAWeightGroupLosesItsShare() {
        String stable = weighted("stable", "shop");
        String canary = weighted("canary", "shop");
        start(stable, canary);
        assertThat(shares()).containsOnly("stable", "canary");

        assertThat(publish(stable)).isEqualTo(IN_EFFECT);
        assertThat(shares()).as("removed").containsOnly("stable");

        assertThat(publish(stable, canary)).isEqualTo(IN_EFFECT);
        assertThat(shares()).as("undone").containsOnly("stable", "canary");

        assertThat(publish(stable, weighted("canary", "other"))).isEqualTo(IN_EFFECT);
        assertThat(shares()).as("moved to another group").containsOnly("stable");

        assertThat(publish(stable, weighted("new", "shop"), route("bad", "filters: [Misspelled]"))).isEqualTo(REJECTED);
        assertThat(shares()).as("rejected").containsOnly("stable");
    }

    @Test
    void aRouteWithoutRateLimitsOfItsOwnGetsTheDefault() {
        String limited = "filters: [{name: RequestRateLimiter, args: {quota.limit: 5}}]";
        String inCode = route("code", "filters: [RequestRateLimiter]");
        start(route("shop", limited), route("kept", limited), inCode);
        assertThat(header("/shop", "Limit")).isEqualTo("5");

        assertThat(publish(route("shop", "filters: [RequestRateLimiter]"), route("kept", limited), inCode))
                .isEqualTo(IN_EFFECT);

        assertThat(Stream.of("/shop", "/kept", "/code").map(path -> header(path, "Limit"))).containsExactly("100", "5",
                "7");
    }

    @Test
    void rejectsARouteThatRefersToAMissingBean() {
        start(route("shop", "order: 1"));

        assertThat(publish(route("shop", "filters: [{name: RequestRateLimiter, args: {key-resolver: '#{@typo}'}}]")))
                .isEqualTo(REJECTED);
    }

    @Test
    void followsTheCorsSettingsOfARouteUnlessTheGatewayCannotReadThem() {
        String allowed = "Access-Control-Allow-Origin";
        String cors = "metadata.cors: {allowedMethods: GET, allowedOrigins: %s}";
        start(route("shop", cors.formatted("'*'")));
        assertThat(header("/shop", allowed)).isEqualTo("*");

        assertThat(publish(route("shop", cors.formatted("'http://shop.test', maxAge: 30")))).isEqualTo(IN_EFFECT);
        assertThat(header("/shop", allowed)).isEqualTo("http://shop.test");

        // Text, as every value of a properties file is.
        assertThat(publish(route("shop", cors.formatted("'*', maxAge: '30'")))).isEqualTo(UNKNOWN);
        assertThat(header("/shop", allowed)).isEqualTo("http://shop.test");

        assertThat(publish(route("shop", "order: 1"))).isEqualTo(IN_EFFECT);
        assertThat(header("/shop", allowed)).isEqualTo("200");
    }

    @Test
    void aSlowBuildOfTheOldRoutesDoesNotReplaceTheNewOnes() {
        start(route("old", "order: 1"));
        CompletableFuture<Route> lookup = new CompletableFuture<>();
        context.getBean(SlowRoutes.class).next.set(Flux.from(Mono.fromFuture(lookup)));
        // As after a heartbeat of the discovery client.
        context.publishEvent(new RefreshRoutesEvent(this));

        CompletableFuture<PropertyState> state = CompletableFuture.supplyAsync(() -> publish(route("new", "order: 1")));
        await().pollInterval(Duration.ofMillis(10)).atMost(PATIENCE).until(() -> state.isDone() || waitsForABuild());
        lookup.complete(null);

        assertThat(state).succeedsWithin(PATIENCE).isEqualTo(IN_EFFECT);
        assertThat(context.getBean(RouteLocator.class).getRoutes().map(Route::getId).collectList().block(PATIENCE))
                .containsExactly("new");
    }

    private static boolean waitsForABuild() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> thread.getKey().getState() == Thread.State.TIMED_WAITING)
                .flatMap(thread -> Stream.of(thread.getValue()))
                .anyMatch(frame -> frame.getClassName().equals(GatewayRoutes.class.getName()));
    }

    private static String route(String id, String settings) {
        return "{id: %s, uri: 'no://op', predicates: [Path=/%s], %s}".formatted(id, id, settings);
    }

    private static String weighted(String id, String group) {
        return ("{id: %s, uri: 'no://op', predicates: [Path=/%s, 'Weight=%s,1'],"
                + " filters: ['AddResponseHeader=Route,%s']}").formatted(id, group, group, id);
    }

    private void start(String... routes) {
        applications.roster().publish("orders", ROUTES + ": " + List.of(routes));
        context = applications.run(WebApplicationType.REACTIVE, Gateway.class, "--spring.config.import=roster:",
                "--" + GATEWAY + "enabled=true");
    }

    private PropertyState publish(String... routes) {
        return new RunningItem(applications.roster(), context).publish(ROUTES + ": " + List.of(routes)).get(ROUTES);
    }

    /** Returns the routes that get requests to {@code /shop}, over the whole range of the gateway's random number. */
    private Set<String> shares() {
        return IntStream.range(0, 10).mapToObj(tenths -> {
            context.getBean(WeightCalculatorWebFilter.class).setRandomSupplier(() -> tenths / 10.0);
            return header("/shop", "Route");
        }).collect(Collectors.toSet());
    }

    /** Returns a header of the response, or its status if it has none. */
    private String header(String path, String name) {
        return WebClient.create("http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port")).get()
                .uri(path).header("Origin", "http://shop.test")
                .exchangeToMono(response -> Mono
                        .just(Objects.requireNonNullElse(response.headers().asHttpHeaders().getFirst(name),
                                String.valueOf(response.statusCode().value()))))
                .block(PATIENCE);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Gateway {

        @Bean
        KeyResolver everyone() {
            return exchange -> Mono.just("everyone");
        }

        @Bean
        Limiter limiter(ConfigurationService configuration) {
            Limiter limiter = new Limiter(configuration);
            Quota quota = new Quota();
            quota.setLimit(7);
            limiter.getConfig().put("code", quota);
            return limiter;
        }

        @Bean
        SlowRoutes slowRoutes() {
            return new SlowRoutes();
        }
    }

    /** Delays one build, as a discovery client may. */
    static class SlowRoutes implements RouteLocator {
        final AtomicReference<Flux<Route>> next = new AtomicReference<>(Flux.empty());

        @Override
        public Flux<Route> getRoutes() {
            return next.getAndSet(Flux.empty());
        }
    }

    /** Gets its settings from the base class, as the limiters for Redis and Bucket4j do. */
    static class Limiter extends AbstractRateLimiter<Quota> {

        Limiter(ConfigurationService configuration) {
            super(Quota.class, "quota", configuration);
        }

        @Override
        public Mono<Response> isAllowed(String route, String key) {
            return Mono.just(new Response(true,
                    Map.of("Limit", String.valueOf(getConfig().getOrDefault(route, new Quota()).getLimit()))));
        }
    }

    public static class Quota {
        private int limit = 100;

        public int getLimit() {
            return limit;
        }

        public void setLimit(int limit) {
            this.limit = limit;
        }
    }
}
