package dev.roster.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import dev.roster.api.canary.CanaryActionRequest;
import dev.roster.api.canary.CanaryActionRequest.CanaryAction;
import dev.roster.api.canary.CanaryPhase;
import dev.roster.api.canary.CanaryStatus;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ItemDeliveryRequest;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.config.RollbackRequest;
import dev.roster.client.ApiCall;
import dev.roster.client.Consistency;
import dev.roster.client.RosterClient;
import dev.roster.routing.KnownVersions;
import dev.roster.routing.Lanes;
import dev.roster.routing.RoutingRules;
import dev.roster.spring.calls.OutlierDetector;
import dev.roster.spring.discovery.ServiceView;
import dev.roster.spring.lane.Lane;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.reactive.ReactiveLoadBalancer;
import org.springframework.cloud.client.loadbalancer.reactive.RetryableLoadBalancerExchangeFilterFunction;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpStatus;
import org.springframework.util.StringUtils;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Random deployments, crashes, plans, verdicts, item rollbacks, rules, lanes and leader changes, with three real members, the
 * starter and Spring's retry. Unlike real instances, these are only registered: a function responds for them. No calls are
 * reported, so all verdicts are the test's. {@code -Droster.seed} repeats the steps, but not the starter's random choices.
 */
@Tag("long")
class InstanceChoiceModelIT {
    private static final long SEED = Long.getLong("roster.seed", System.nanoTime());
    private static final int STEPS = 80;
    private static final int CHOICES = 10_000;
    private static final String LANE = "blue";
    private static final ConditionFactory SOON = await().atMost(Duration.ofSeconds(90))
            .pollInterval(Duration.ofMillis(50)).ignoreExceptions();

    private static RosterCluster cluster;
    private static ConfigurableApplicationContext caller;

    private final RosterClient admin = cluster.client().withConsistency(Consistency.LINEARIZABLE);
    private final List<Node> nodes = new ArrayList<>();
    private final Set<Node> dead = new HashSet<>();
    private final Set<String> rejected = new HashSet<>();
    private final Map<Long, Document> history = new TreeMap<>();
    private final List<String> steps = new ArrayList<>();
    private Document document = Document.NONE;
    private long itemVersion;
    private int lastPort;
    private Random random;
    private String service;

    /** An instance. Its port is its id too. */
    private record Node(int port, String version, boolean inLane) {}

    /** The versions that the routing item names, each null for none. The rule gives its version half of the testers. */
    private record Document(String canary, String baseline, int percent, String rule) {
        static final Document NONE = new Document(null, null, 0, null);

        String text() {
            return "rules: ["
                    + (rule == null
                            ? ""
                            : "{when: {headers: {X-Tester: 'true'}}, to: {version: " + rule + ", percent: 50}}")
                    + "]\n" + (canary == null
                            ? ""
                            : "canary: {version: " + canary + ", steps: [" + percent + "]"
                                    + (baseline == null ? "" : ", baseline: " + baseline) + "}");
        }
    }

    @BeforeAll
    static void start(@TempDir Path lastGood) {
        System.out.println("Seed " + SEED);
        cluster = RosterCluster.start();
        caller = new SpringApplicationBuilder(RoutingTest.Application.class).web(WebApplicationType.NONE).run(
                "--spring.application.name=web", "--roster.discovery.register=false", "--roster.lanes.enabled=true",
                "--roster.client.addresses=" + StringUtils.collectionToCommaDelimitedString(cluster.addresses()),
                "--roster.client.token=" + cluster.token(), "--roster.client.last-good.directory=" + lastGood,
                "--roster.calls.report=false", "--roster.calls.ejection-time=1h",
                "--spring.cloud.loadbalancer.retry.enabled=true",
                "--logging.level.org.springframework.cloud.loadbalancer.core.RetryAwareServiceInstanceListSupplier=error");
    }

    @AfterAll
    static void stop() {
        cluster.close();
        caller.close();
    }

    @RepeatedTest(3)
    void requestsGoWhereTheyMayAndAsReported(RepetitionInfo run) {
        random = new Random(SEED + run.getCurrentRepetition());
        service = "stock-" + run.getCurrentRepetition();
        deploy("v1", 2, false);
        SOON.until(() -> caller.getBean(LoadBalancerClient.class).choose(service) != null);
        int election = random.nextInt(STEPS);
        for (int i = 0; i < STEPS; i++) {
            steps.add(step());
            if (i == election) {
                RosterProcess leader = cluster.awaitLeader();
                leader.kill();
                cluster.awaitLeader();
                leader.start().awaitReady();
                steps.add("new leader");
            }
            try {
                check();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("Seed " + SEED + ": " + steps + " leave " + nodes + ", dead " + dead, e);
            }
        }
    }

    private String step() {
        int kind = random.nextInt(14);
        Node node = pick(nodes);
        if (kind < 3) {
            return deploy(version(), random.nextInt(4) == 0 ? 6 : 1, false);
        } else if (kind == 3) {
            return deploy(version(), 1, true);
        } else if (kind < 6) {
            return stopAll(kind == 4 ? dead::contains : one -> one.version.equals(node.version));
        } else if (kind == 6) {
            boolean all = random.nextBoolean();
            nodes.stream().filter(one -> all ? one.version.equals(node.version) : one.equals(node)).forEach(dead::add);
            return "crash " + (all ? node.version : node.port);
        } else if (kind < 10 && document.canary != null) {
            CanaryAction action = List.of(CanaryAction.ROLL_BACK, CanaryAction.PROMOTE, CanaryAction.RESTART)
                    .get(kind - 7);
            admin.api().tell(ApiCall.post(path(service) + "/canary/actions")
                    .body(new CanaryActionRequest(action, document.canary)));
            rejected.remove(document.canary);
            if (action == CanaryAction.ROLL_BACK) {
                rejected.add(document.canary);
            }
            return action.name();
        }
        return changeItem();
    }

    private String changeItem() {
        String item = RoutingRules.itemName(service);
        int kind = itemVersion == 0 ? 0 : random.nextInt(8);
        if (kind < 4) {
            String canary = random.nextInt(5) == 0 ? null : version();
            String baseline = version();
            document = new Document(canary, baseline.equals(canary) || random.nextBoolean() ? null : baseline,
                    pick(List.of(10, 50, 90)), random.nextBoolean() ? null : version());
            PublishRequest text = new PublishRequest(ConfigFormat.YAML, document.text(), null);
            itemVersion = (itemVersion == 0
                    ? admin.configs().create(item, text)
                    : admin.configs().publish(item, itemVersion, text)).version();
        } else if (kind < 7) {
            long earlier = pick(List.copyOf(history.keySet()));
            document = history.get(earlier);
            itemVersion = admin.configs().rollback(item, itemVersion, new RollbackRequest(earlier, null, null))
                    .version();
        } else {
            admin.configs().delete(item, itemVersion);
            document = Document.NONE;
            itemVersion = 0;
            return "delete";
        }
        history.put(itemVersion, document);
        return (kind < 4 ? "publish " : "roll back to ") + document;
    }

    private String deploy(String version, int count, boolean inLane) {
        for (int i = 0; i < count; i++) {
            nodes.add(new Node(++lastPort, version, inLane));
            admin.api().tell(ApiCall.put(path(name(inLane)) + "/instances/" + lastPort).body(Map.of("host", "127.0.0.1",
                    "port", lastPort, "version", version, "persistent", true,
                    "metadata", inLane ? Map.of(Lanes.METADATA, LANE) : Map.of())));
        }
        return "deploy " + count + " of " + version + (inLane ? " in the lane" : "");
    }

    private String stopAll(Predicate<Node> chosen) {
        List<Node> stopped = nodes.stream().filter(chosen).toList();
        stopped.forEach(one -> admin.registry().deregister(name(one.inLane), Integer.toString(one.port)));
        nodes.removeAll(stopped);
        stopped.forEach(dead::remove);
        return "stop " + stopped + (nodes.stream().allMatch(Node::inLane) ? ", " + deploy(version(), 1, false) : "");
    }

    private void check() {
        CanaryStatus status = document.canary == null
                ? null
                : SOON.until(() -> admin.api().ask(ApiCall.get(path(service) + "/canary"), CanaryStatus.class),
                        one -> one.version().equals(document.canary));
        awaitInformedCaller();
        boolean running = status != null && status.phase() == CanaryPhase.RUNNING;
        for (int i = 0; i < 80; i++) {
            checkRequest(i % 2 == 0, i % 8 < 2, running);
        }
        // The server does not know what a caller has ejected, but the sides of a running canary keep their shares.
        if (status != null && (running || dead.stream().allMatch(Node::inLane))) {
            ReactiveLoadBalancer<ServiceInstance> balancer = caller.getBean(LoadBalancerClientFactory.class)
                    .getInstance(service);
            double chosen = Flux.range(0, CHOICES).concatMap(i -> balancer.choose())
                    .filter(one -> node(one.getServer().getPort()).version.equals(document.canary)).count().block();
            double share = status.actualPercent() / 100;
            assertThat(chosen / CHOICES).as("the real share").isCloseTo(share,
                    within(6 * Math.sqrt(share * (1 - share) / CHOICES)));
        }
    }

    private void awaitInformedCaller() {
        ServiceView view = caller.getBean(ServiceView.class);
        SOON.untilAsserted(() -> {
            for (boolean inLane : List.of(false, true)) {
                assertThat(view.callableIds(name(inLane))).hasSameElementsAs(
                        nodes.stream().filter(one -> one.inLane == inLane).map(one -> Integer.toString(one.port))
                                .toList());
            }
            assertThat(view.known(service).map(KnownVersions::of))
                    .contains(KnownVersions.of(admin.registry().get(service)));
            assertThat(caller.getBean(RuleDeliveries.class).deliveries().stream()
                    .filter(one -> one.name().endsWith(service))
                    .mapToLong(ItemDeliveryRequest::appliedVersion).sum()).isEqualTo(itemVersion);
        });
        // The starter does the same a moment after its view has changed.
        new LoadBalancerCacheEviction(caller).changed(service);
    }

    private void checkRequest(boolean tester, boolean marked, boolean running) {
        Set<Node> ejected = ejected();
        List<Node> attempts = send(tester, marked);
        ejected.retainAll(ejected());

        assertThat(attempts).as("the instances of a request").isNotEmpty();
        boolean toLane = marked && nodes.stream().anyMatch(Node::inLane);
        assertThat(attempts).as("lanes").allMatch(one -> one.inLane == toLane);
        List<Node> eligible = nodes.stream()
                .filter(one -> toLane ? one.inLane : !one.inLane && !rejected.contains(one.version)).toList();
        if (!toLane && !eligible.isEmpty()) {
            assertThat(attempts).as("rejected versions %s", rejected).allMatch(one -> eligible.contains(one)
                    || (tester && one.version.equals(document.rule))
                    || (running && one.version.equals(document.baseline)));
        }
        if (!dead.containsAll(eligible)) {
            assertThat(attempts).as("a retry takes another instance").doesNotHaveDuplicates()
                    .hasSize(dead.contains(attempts.get(0)) ? 2 : 1);
            assertThat(attempts.subList(running ? 1 : 0, attempts.size())).as("ejected instances")
                    .noneMatch(ejected::contains);
        }
    }

    /** Returns the instances that a request has tried. */
    private List<Node> send(boolean tester, boolean marked) {
        List<Node> attempts = new ArrayList<>();
        WebClient.builder().filter(caller.getBean(RetryableLoadBalancerExchangeFilterFunction.class))
                .exchangeFunction(request -> {
                    Node node = node(request.url().getPort());
                    attempts.add(node);
                    return dead.contains(node)
                            ? Mono.error(new ConnectException())
                            : Mono.just(ClientResponse.create(HttpStatus.OK).build());
                }).build().get().uri("http://" + service).header("X-Tester", Boolean.toString(tester))
                .exchangeToMono(ClientResponse::releaseBody)
                .onErrorComplete(e -> !attempts.isEmpty() && dead.containsAll(attempts))
                .contextWrite(context -> marked ? context.put(Lane.KEY, LANE) : context).block();
        return attempts;
    }

    private Set<Node> ejected() {
        OutlierDetector outliers = caller.getBean(OutlierDetector.class);
        return caller.getBean(ServiceView.class).instancesLater(service).join().stream()
                .filter(one -> outliers.notEjected(List.of(one)).isEmpty()).map(one -> node(one.getPort()))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private Node node(int port) {
        return nodes.stream().filter(one -> one.port == port).findFirst().orElseThrow();
    }

    private String name(boolean inLane) {
        return inLane ? Lanes.companionOf(service) : service;
    }

    private static String path(String service) {
        return "/namespaces/default/services/" + service;
    }

    private String version() {
        return "v" + random.nextInt(1, 5);
    }

    private <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
