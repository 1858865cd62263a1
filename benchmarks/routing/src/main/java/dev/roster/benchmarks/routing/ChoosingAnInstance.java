package dev.roster.benchmarks.routing;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.api.security.Role;
import dev.roster.test.RosterProcess;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.client.loadbalancer.reactive.ReactiveLoadBalancer;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;

/**
 * One choice by the load balancer of a Spring application, with instances and rules from a real server. With rules, a
 * request fails two header conditions and is then split by a sticky header. {@code lanes} adds enabled lanes;
 * its requests have no mark. Lanes turn on Reactor's context propagation, as {@code round-robin-propagating} does.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 8, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(2)
public class ChoosingAnInstance {
    private static final int USERS = 256;
    private static final String RULES = """
            rules:
              - {when: {headers: {X-Beta: "yes"}}, to: {version: "2"}}
              - {when: {headers: {X-Tenant: [a, b]}}, to: {version: "1"}}
              - {to: {version: "2", percent: 5}, sticky: X-User-Id}
            """;

    @Param({"round-robin", "rules", "round-robin-propagating", "lanes"})
    public String balancing;

    @Param({"10", "200"})
    public int instances;

    private final List<Request<RequestDataContext>> requests = IntStream.range(0, USERS)
            .mapToObj(user -> request("X-User-Id", "user-" + user)).toList();
    private RosterProcess roster;
    private ConfigurableApplicationContext application;
    private ReactiveLoadBalancer<ServiceInstance> balancer;
    private int next;

    @EnableAutoConfiguration
    static class Caller {}

    @Setup
    public void start() {
        roster = RosterProcess.builder().build().start().awaitReady();
        for (int i = 0; i < instances; i++) {
            roster.client().registry().register("stock", "i" + i, new InstanceRegistration("127.0.0.1", 1 + i, false,
                    Duration.ofMinutes(10), null, Map.of("version", i % 5 == 0 ? "2" : "1")));
        }
        roster.client().configs().create("roster.routing.stock", new PublishRequest(ConfigFormat.YAML, RULES, null));
        boolean routed = !balancing.startsWith("round-robin");
        if (balancing.equals("round-robin-propagating")) {
            Hooks.enableAutomaticContextPropagation();
        }
        application = new SpringApplicationBuilder(Caller.class).web(WebApplicationType.NONE).run(
                "--roster.client.addresses=" + roster.address(),
                "--roster.client.token=" + roster.issueToken(Role.APPLICATION),
                "--roster.client.last-good.enabled=false", "--roster.discovery.lookup-timeout=60s",
                "--roster.load-balancer.enabled=" + routed, "--roster.lanes.enabled=" + balancing.equals("lanes"),
                "--logging.level.root=warn", "--spring.main.banner-mode=off");
        balancer = application.getBean(LoadBalancerClientFactory.class).getInstance("stock");
        long reached = Stream.generate(() -> choose(request("X-Beta", "yes"))).limit(instances).distinct().count();
        if (reached != (routed ? instances / 5 : instances) || routed == balancer instanceof RoundRobinLoadBalancer) {
            throw new IllegalStateException(balancer + " has chosen " + reached + " instances");
        }
    }

    @TearDown
    public void stop() {
        application.close();
        roster.close();
    }

    @Benchmark
    public ServiceInstance chooseOne() {
        return choose(requests.get(next++ & (USERS - 1)));
    }

    private ServiceInstance choose(Request<RequestDataContext> request) {
        return Mono.from(balancer.choose(request)).block().getServer();
    }

    private static Request<RequestDataContext> request(String header, String value) {
        HttpHeaders headers = new HttpHeaders();
        headers.add(HttpHeaders.ACCEPT, "application/json");
        headers.add(header, value);
        return new DefaultRequest<>(new RequestDataContext(
                new RequestData(HttpMethod.GET, URI.create("http://stock"), headers, null, Map.of())));
    }
}
