package dev.roster.server.tracing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.changeset.ChangeSet.About;
import dev.roster.server.config.changeset.ChangeSetKey;
import dev.roster.server.config.changeset.ChangeSetPublisher;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.config.delivery.ClientName;
import dev.roster.server.config.delivery.ClientReport;
import dev.roster.server.config.delivery.ClientReport.BindingError;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalPeers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Store;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

/** Two members on one store export to a collector of the test's, which decodes what it gets. */
class TracingTest {
    private static final Caller ADMIN = Callers.of(Role.ADMIN);
    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";

    private final LocalStore local = new LocalStore();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final LocalPeers peers = new LocalPeers();
    private final List<Span> spans = new CopyOnWriteArrayList<>();
    private final Set<String> authorizations = ConcurrentHashMap.newKeySet();
    private final List<Member> members = new ArrayList<>();
    private HttpServer collector;
    private volatile int status = 200;

    private record Member(Commits commits, Store store, ConfigReleases releases, DeliveryReports reports,
            Tracing tracing) {}

    @BeforeEach
    void listen() throws IOException {
        collector = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        collector.createContext("/v1/traces", exchange -> {
            authorizations.add(exchange.getRequestHeaders().getFirst("Authorization"));
            ExportTraceServiceRequest.parseFrom(exchange.getRequestBody()).getResourceSpansList().forEach(
                    resource -> resource.getScopeSpansList().forEach(scope -> spans.addAll(scope.getSpansList())));
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        collector.start();
    }

    @AfterEach
    void close() {
        collector.stop(0);
        local.close();
    }

    @Test
    void showsTheLastOfThousandsOfReadersAndThoseThatRefuseInFewSpans() {
        Member a = start("a", 1);
        Member b = start("b", 1);
        publish(a, "orders", "00-" + TRACE + "-00f067aa0ba902b7-01");
        for (int i = 1; i <= 3000; i++) {
            local.clock.advance(Duration.ofMillis(1));
            report(b, "orders-" + i, i == 1500);
            report(b, "orders-" + i, i == 1500);
        }
        pass(6);
        stop(24);

        assertThat(spans).hasSize(2 + 1 + Readers.MAX_SHOWN + 2).allMatch(span -> trace(span).equals(TRACE));
        Span delivery = only("deliver");
        assertThat(only("commit").getParentSpanId()).isEqualTo(only("PUT").getSpanId());
        assertThat(delivery.getParentSpanId()).isEqualTo(only("commit").getSpanId());
        assertThat(value(delivery, "applied").getIntValue()).isEqualTo(2999);
        assertThat(only("refuse").getStatus().getCode()).isEqualTo(Status.StatusCode.STATUS_CODE_ERROR);
        assertThat(spans).filteredOn(span -> value(span, "last").getBoolValue()).singleElement().satisfies(last -> {
            assertThat(value(last, "client").getStringValue()).isEqualTo("orders-3000");
            assertThat(last.getEndTimeUnixNano()).isEqualTo(delivery.getEndTimeUnixNano());
        });
        assertThat(spans.toString()).doesNotContain("hunter2");
        assertThat(authorizations).containsExactly("Bearer abc");
    }

    @Test
    void showsAReaderThatIsLateButNoneThatStartsLater() {
        Member a = start("a", 1);
        a.reports().add(ADMIN, report("slow", new ItemReport(new ItemName("orders"), 0, 0, List.of())));
        publish(a, "orders", "nonsense");
        report(a, "quick", false);
        pass(120);
        report(a, "slow", false);
        report(a, "new", false);
        pass(20);
        stop(6);

        assertThat(named("apply")).extracting(span -> value(span, "client").getStringValue()).containsExactly("quick",
                "slow");
        assertThat(spans.stream().map(TracingTest::trace).distinct()).hasSize(1);
    }

    @Test
    void aChangeSetIsOneTraceEvenIfTheMemberThatCommittedItIsAway() {
        Member a = start("a", 1);
        Member b = start("b", 1);
        ChangeSets sets = new ChangeSets(a.store(), local.clock);
        ChangeSetKey set = sets.create(ADMIN, NamespaceName.DEFAULT, new About("both", null)).key();
        sets.saveDraft(ADMIN, set, 1, new ItemChange.Publish(item("limits"), document(), new Expectation.Absent()));
        sets.saveDraft(ADMIN, set, 2, new ItemChange.Publish(item("orders"), document(), new Expectation.Absent()));
        new ChangeSetPublisher(a.store(), a.releases(), local.clock).publish(ADMIN, set, 3,
                Set.of(new ItemName("limits"), new ItemName("orders")));
        peers.lose("a");
        report(b, "orders-1", false);
        pass(6);
        stop(3);

        assertThat(value(only("commit"), "versions").getArrayValue().getValuesList())
                .extracting(AnyValue::getStringValue).containsExactly("limits@1", "orders@1");
        assertThat(only("deliver").getParentSpanId()).isEmpty();
        assertThat(trace(only("apply"))).isEqualTo(trace(only("commit")));
    }

    @Test
    void aFloodLeavesTracesForOtherAuthors() {
        Member a = start("a", 1);
        for (int i = 0; i < 100; i++) {
            publish(a, "flood-" + i, "");
        }
        a.releases().publish(new Caller("ann", Role.EDITOR, Caller.Means.TOKEN, "127.0.0.1", null), item("orders"),
                document(), new Expectation.Absent());
        stop(2 * Spans.MAX_PER_SECOND);

        assertThat(named("commit")).anyMatch(span -> value(span, "author").getStringValue().equals("ann"));
    }

    @Test
    void theCallerDecidesOnSamplingForAllMembersButCannotFlood() {
        Member a = start("a", 0);
        Member b = start("b", 1);
        publish(a, "orders", "00-" + TRACE + "-00f067aa0ba902b7-00");
        publish(a, "unasked", "");
        report(b, "orders-1", false);
        pass(6);
        for (int i = 0; i < 100; i++) {
            publish(a, "flood-" + i, "00-" + TRACE + "-00f067aa0ba902b7-01");
        }
        stop(2 * Spans.MAX_PER_SECOND);

        assertThat(spans).hasSize(2 * Spans.MAX_PER_SECOND);
        assertThat(named("commit")).allMatch(span -> value(span, "versions").toString().contains("flood-"));
    }

    @Test
    void countsWhatTheCollectorRefuses() {
        status = 401;
        publish(start("a", 1), "orders", "");
        stop(2);

        await().until(() -> meters.counter("roster.tracing.spans", "outcome", "failed").count() == 2);
    }

    private Member start(String name, double sampling) {
        Commits commits = new Commits(local.clock);
        Store store = new TracedStore(local.store, commits);
        Publications publications = new Publications(store, local.clock);
        DeliveryReports reports = new DeliveryReports(store, name, local.clock, meters);
        reports.observe(publications);
        Tracing.Settings settings = new Tracing.Settings(
                URI.create("http://127.0.0.1:" + collector.getAddress().getPort() + "/v1/traces"),
                () -> Map.of("Authorization", "Bearer abc"), sampling, "roster", null);
        members.add(new Member(commits, store, new ConfigReleases(store, local.clock, meters), reports,
                new Tracing(settings, commits, publications,
                        () -> new ClusterState("c", name, "a", 1, local.revision(), List.of(), 1, true), peers.of(name),
                        meters)));
        return members.getLast();
    }

    private void publish(Member member, String item, String traceparent) {
        Instant start = local.clock.instant();
        try (var _ = MDC.putCloseable("requestId", item)) {
            member.releases().publish(ADMIN, item(item), document(), new Expectation.Absent());
        }
        member.commits().answered(item, new Commits.Answered("PUT", "/" + item, 201, start, start, traceparent, null));
    }

    private static void report(Member member, String client, boolean refuses) {
        member.reports().add(ADMIN, report(client, new ItemReport(new ItemName("orders"), 1, refuses ? 0 : 1,
                refuses ? List.of(new BindingError("password", "hunter2 is no int")) : List.of())));
    }

    private static ClientReport report(String client, ItemReport item) {
        return new ClientReport(NamespaceName.DEFAULT, new ClientName(client), "orders", true, List.of(item));
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            members.forEach(member -> member.tracing().round());
            local.clock.advance(Duration.ofSeconds(1));
        }
    }

    private void stop(int leastSpans) {
        members.forEach(member -> member.tracing().stop());
        await().atMost(Duration.ofSeconds(30)).until(() -> spans.size() >= leastSpans);
    }

    private List<Span> named(String name) {
        return spans.stream().filter(span -> span.getName().equals(name)).toList();
    }

    private Span only(String name) {
        assertThat(named(name)).as(name).hasSize(1);
        return named(name).getFirst();
    }

    private static AnyValue value(Span span, String name) {
        return span.getAttributesList().stream().filter(one -> one.getKey().equals("roster." + name)).findFirst()
                .map(one -> one.getValue()).orElse(AnyValue.getDefaultInstance());
    }

    private static String trace(Span span) {
        return HexFormat.of().formatHex(span.getTraceId().toByteArray());
    }

    private static ItemKey item(String name) {
        return new ItemKey(NamespaceName.DEFAULT, new ItemName(name));
    }

    private static Publication document() {
        return new Publication(DocumentFormat.TEXT, "text", null);
    }
}
