package dev.roster.server.rollout.canary;

import dev.roster.api.canary.CallReportRequest;
import dev.roster.api.canary.CallReportRequest.CallCountRequest;
import dev.roster.api.rollout.RequestReportRequest;
import dev.roster.routing.LatencyBuckets;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.Peers;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.RolloutPolicy;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.health.HealthSurvey;
import dev.roster.server.registry.health.InstanceHistory;
import dev.roster.server.registry.health.LostConnections;
import dev.roster.server.registry.health.MissingServices;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.rollout.analysis.MetricQueries;
import dev.roster.server.rollout.analysis.RequestHistory;
import dev.roster.server.rollout.analysis.ServedRequests;
import dev.roster.server.rollout.analysis.Stalls;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Two members with the service {@code orders}. Unlike real ones, they share one store and call each other directly. */
abstract class TwoMembers {
    static final Caller EDITOR = Callers.of(Role.EDITOR);
    static final NamespaceName SHOP = new NamespaceName("shop");
    static final ServiceKey ORDERS = new ServiceKey(SHOP, new ServiceName("orders"));
    static final ServiceKey WEB = new ServiceKey(SHOP, new ServiceName("web"));

    private final Map<String, UnaryOperator<byte[]>> handlers = new HashMap<>();

    final LocalStore local = new LocalStore();
    final LostConnections lost = new LostConnections(local.clock);
    final InstanceHistory instances = new InstanceHistory(local.store, local.clock);
    final Stalls stalls = new Stalls(local.clock);
    final Set<String> down = new HashSet<>();
    MetricQueries.Source prometheus = MetricQueries.NO_SOURCE;
    final MetricQueries queries = new MetricQueries((query, at) -> prometheus.count(query, at), Duration.ZERO,
            local.clock,
            Runnable::run);
    final Member a = new Member("a", "b");
    final Member b = new Member("b", "a");

    @BeforeEach
    void registerOrders() {
        instances.follow();
        new ServiceCatalog(local.store, local.clock, new Random(1)).register(EDITOR,
                new InstanceKey(ORDERS, new InstanceId("1")),
                new Registration("127.0.0.1", 80, false, Duration.ofHours(1), null, Map.of()));
    }

    @AfterEach
    void close() {
        local.close();
    }

    static List<Integer> latencies(int calls, int millis) {
        List<Integer> latencies = new ArrayList<>(Collections.nCopies(LatencyBuckets.of(millis), 0));
        latencies.add(calls);
        return latencies;
    }

    void policy(int minRequests, boolean waitForCapacity, boolean manualPromotion) {
        new NamespaceRules(local.store).set(Callers.of(Role.ADMIN), SHOP, 0,
                new RolloutPolicy(false, minRequests, waitForCapacity, manualPromotion, Duration.ofMinutes(1),
                        List.of(), null, null, 0));
    }

    void query(String query) {
        new NamespaceRules(local.store).set(Callers.of(Role.ADMIN), SHOP, 0,
                new RolloutPolicy(false, 0, false, false, Duration.ofMinutes(1), List.of(), query, null, 0));
    }

    final class Member {
        final CallStatistics statistics;
        final MissingServiceExchange exchange;
        final HealthSurvey survey;
        final ServedRequests served;
        final RequestHistory history;
        final InstanceReturns returns;
        final Canaries canaries;
        final CanaryDriver driver;

        Member(String self, String other) {
            Peers peers = new DirectPeers(self, Set.of(other), handlers);
            StepSamples samples = new StepSamples(local.store, peers, id -> !down.contains(id), local.clock);
            MissingServices missing = new MissingServices(local.clock);
            survey = new HealthSurvey(local.store, missing, lost, new InstanceHistory(local.store, local.clock));
            exchange = new MissingServiceExchange(missing, peers, id -> !down.contains(id));
            history = new RequestHistory(peers, id -> !down.contains(id), local.clock);
            statistics = new CallStatistics(local.store, history, samples, exchange, peers, id -> !down.contains(id),
                    local.clock);
            served = new ServedRequests(local.store, history, CanaryState::runs, peers, id -> !down.contains(id),
                    local.clock);
            returns = new InstanceReturns(local.store, local.clock);
            StepJudge judge = new StepJudge(samples, served, returns, lost, instances, queries, local.clock);
            canaries = new Canaries(local.store, judge, local.clock);
            driver = new CanaryDriver(local.store, canaries, judge, stalls, local.clock, new AuditLog(),
                    new SimpleMeterRegistry());
        }

        /** Reports one second of an instance of {@code orders}, which uses the item {@code orders}. */
        void serve(String version, long itemVersion, int requests, int errors, int millis) {
            served.report(Callers.of(Role.APPLICATION), ORDERS,
                    new RequestReportRequest(version + "-" + itemVersion, null, version,
                            Map.of("shop/orders", itemVersion), null, Duration.ofSeconds(1), errors, 0, 0, 0,
                            latencies(requests, millis)));
        }

        /** Reports calls of both versions, with a token of the calling application. */
        void reportAs(String application, int calls, int errorsOfVersion2) {
            statistics.report(new Caller(application, Role.APPLICATION, Caller.Means.TOKEN, "", null),
                    new ServiceKey(SHOP, new ServiceName(application)),
                    new CallReportRequest(List.of(new CallCountRequest("orders", "1", 0, List.of(calls)),
                            new CallCountRequest("orders", "2", errorsOfVersion2, List.of(calls)))));
        }

        void report(String version, int calls, int errors) {
            statistics.report(Callers.of(Role.APPLICATION), WEB,
                    new CallReportRequest(List.of(new CallCountRequest("orders", version, errors, List.of(calls)))));
        }
    }

    private record DirectPeers(String self, Set<String> others,
            Map<String, UnaryOperator<byte[]>> handlers) implements Peers {

        @Override
        public void answer(String subject, UnaryOperator<byte[]> answer) {
            handlers.put(self + subject, answer);
        }

        @Override
        public CompletableFuture<byte[]> ask(String member, String subject, byte[] question) {
            return CompletableFuture.completedFuture(handlers.get(member + subject).apply(question));
        }
    }
}
