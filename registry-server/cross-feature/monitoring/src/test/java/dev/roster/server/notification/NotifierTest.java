package dev.roster.server.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.rollout.RolloutAnalysis;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.capacity.SpaceReport;
import dev.roster.server.capacity.SpaceReport.Use;
import dev.roster.server.capacity.SpaceReport.User;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.Emergency;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.Publication;
import dev.roster.server.config.changeset.ChangeSet.About;
import dev.roster.server.config.changeset.ChangeSetKey;
import dev.roster.server.config.changeset.ChangeSetPublisher;
import dev.roster.server.config.changeset.ChangeSetReviews;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.config.delivery.ClientName;
import dev.roster.server.config.delivery.ClientReport;
import dev.roster.server.config.delivery.ClientReport.BindingError;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.gray.GrayDriver;
import dev.roster.server.config.gray.GrayJudge;
import dev.roster.server.config.gray.GrayRelease.GrayPlan;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.config.gray.GrayStep;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalPeers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.notification.Receiver.Format;
import dev.roster.server.registry.FailoverInstances;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.RegistryRules;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.UnhealthyInstances;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.FailingIndicator;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.rollout.analysis.Stalls;
import dev.roster.server.security.AccessException;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueWriter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Real features on one store, which stands for the replicas of two members. Messages go by HTTP, on the thread of the round. */
class NotifierTest {
    private static final Caller ADMIN = Callers.of(Role.ADMIN);
    private static final ItemKey ORDERS = new ItemKey(NamespaceName.DEFAULT, new ItemName("orders"));

    private final LocalStore local = new LocalStore();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final ServiceCatalog catalog = new ServiceCatalog(local.store, local.clock, new Random(1));
    private final ConfigReleases releases = new ConfigReleases(local.store, local.clock, meters);
    private final DeliveryReports reports = new DeliveryReports(local.store, "a", local.clock, meters);
    private final GrayReleases grays = new GrayReleases(local.store, releases,
            new ChangeSetPublisher(local.store, releases, local.clock), reports, local.clock);
    private final ChangeSets sets = new ChangeSets(local.store, local.clock);
    private final ChangeSetReviews reviews = new ChangeSetReviews(local.store, local.clock);
    private final Inbox inbox = new Inbox();
    private final LocalPeers peers = new LocalPeers();
    private final Map<String, Notifier> members = new TreeMap<>();
    private String leader = "a";
    @TempDir
    Path folder;
    private Optional<SpaceReport> space = Optional.empty();

    @BeforeEach
    void start() {
        start("a");
        start("b");
        pass(1);
    }

    private final Stalls stalls = new Stalls(local.clock);

    @AfterEach
    void close() {
        members.values().forEach(Notifier::close);
        inbox.close();
        local.close();
    }

    @Test
    void tellsOnceThatTheStoreFillsAndOnceThatItIsFull() {
        List<Use> namespaces = List.of(new Use(new User(SpaceReport.Kind.NAMESPACE, "default", ""), 70, 60),
                new Use(new User(SpaceReport.Kind.NAMESPACE, "other", ""), 10, 0));
        List<Use> users = List.of(new Use(new User(SpaceReport.Kind.ITEM, "default", "rules"), 62, 60),
                new Use(new User(SpaceReport.Kind.SERVICE, "other", "hidden"), 10, 0));
        for (int percent : List.of(80, 90, 97, 98)) {
            space = Optional
                    .of(new SpaceReport(percent, percent, 100, percent >= 97, false, namespaces, List.of(), users));
            pass(20);
        }

        assertThat(types()).containsExactly("store.filling", "store.full");
        assertThat(inbox.of("json").getFirst().toString()).doesNotContain("hidden")
                .contains("80 % full", "namespace default (70 %, mostly history), with item rules (62 %");
    }

    @Test
    void tellsOnceThatAServiceHasNoHealthyInstanceAndThatItIsBack() {
        register("1", InstanceStatus.UP);
        register("2", InstanceStatus.UP);
        register("1", InstanceStatus.DOWN);
        pass(60);
        catalog.deregister(ADMIN, instance("2"));
        long revision = local.revision();
        pass(29);
        assertThat(inbox.posts).isEmpty();

        pass(120);
        register("1", InstanceStatus.UP);
        pass(40);

        assertThat(types()).containsExactly("service.unhealthy", "service.recovered");
        JsonNode first = inbox.of("json").getFirst();
        assertThat(first).hasToString("""
                {"id":"%s","type":"service.unhealthy","timestamp":"2026-01-31T12:01:01Z","cluster":"c",\
                "text":"Service orders in default has no healthy instance: 1 registered, 1 down.",\
                "link":"https://roster.example.org/console/ns/default/services/orders",\
                "data":{"cause":"gone","down":1,"healthy":0,"instances":1,"namespace":"default","revision":%d,"service":"orders",\
                "unhealthySince":"2026-01-31T12:01:01Z"}}""".formatted(first.path("id").asString(), revision));
    }

    @Test
    void aFailoverEndsNoOutage() {
        register("1", InstanceStatus.UP);
        register("1", InstanceStatus.DOWN);
        FailoverInstances.Step step = FailoverInstances.step(local.store.view(), instance("1").service(), "west",
                Map.of(new InstanceId("1"), new FailoverInstances.Offer(new Registration(
                        new Endpoint("127.0.0.2", 1, false, Map.of()), null, InstanceStatus.UP, Traits.NONE,
                        List.of()))),
                local.clock.instant());
        assertThat(
                Outcome.await(local.store.commit(new Txn(step.compares(), step.operations(), List.of()))).succeeded())
                .isTrue();
        pass(120);

        assertThat(inbox.of("json")).singleElement().asString().contains("service.unhealthy", "1 registered, 1 down.");
    }

    @Test
    void tellsOfAServiceWhoseLastLeaseHasEnded() {
        catalog.register(ADMIN, instance("1"), new Registration("h", 1, false, Duration.ofSeconds(5), null, Map.of()));
        local.pass(Duration.ofSeconds(1));
        local.pass(Duration.ofSeconds(10));
        pass(40);

        assertThat(inbox.of("json")).singleElement().asString().contains("none is registered");
    }

    @Test
    void reportsAnUnhealthyApplicationAsDown() {
        register("1", InstanceStatus.UP);
        register("1", InstanceStatus.DRAINING);
        new UnhealthyInstances(local.store, local.clock, new Random(2), RegistryRules.DEFAULT).report(ADMIN,
                instance("1"), new Registration("h", 1, false, Duration.ofHours(1), null, Map.of()),
                List.of(new FailingIndicator("db", "refused")));
        pass(40);

        assertThat(inbox.of("json")).singleElement().asString()
                .contains("1 registered, 1 down.", "\"cause\":\"down\"").doesNotContain("refused");
    }

    @Test
    void tellsAnInstanceThatWasTakenOutFromOneThatFailed() {
        register("1", InstanceStatus.UP);
        register("1", InstanceStatus.DRAINING);
        catalog.deregister(ADMIN, instance("1"));
        pass(40);
        register("2", InstanceStatus.UP);
        pass(40);
        register("2", InstanceStatus.DOWN);
        pass(40);

        assertThat(inbox.of("json")).extracting(one -> one.at("/data/cause").asString()).containsExactly("withdrawn",
                "withdrawn", "down");
    }

    @Test
    void saysNothingOfASlowStartOrAShortGap() {
        register("1", InstanceStatus.STARTING);
        pass(100);
        register("1", InstanceStatus.UP);
        catalog.deregister(ADMIN, instance("1"));
        pass(20);
        register("2", InstanceStatus.UP);
        pass(100);

        assertThat(inbox.posts).isEmpty();
    }

    @Test
    void aServiceThatFlapsComesToCountAsOneOutage() {
        register("0", InstanceStatus.UP);
        for (int i = 0; i < 20; i++) {
            catalog.deregister(ADMIN, instance(Integer.toString(i)));
            pass(45);
            register(Integer.toString(i + 1), InstanceStatus.UP);
            pass(45);
        }
        assertThat(types()).containsExactly("service.unhealthy", "service.recovered", "service.unhealthy");

        pass(60);
        assertThat(types()).hasSize(4).endsWith("service.recovered");
    }

    @Test
    void tellsOfEveryPublicationIfAsked() {
        inbox.subscribe(EventType.CONFIG_PUBLISHED);
        members.remove("a").close();
        start("a");
        pass(1);
        startGrayRelease();
        releases.publish(ADMIN, new ItemKey(NamespaceName.DEFAULT, new ItemName("billing")), document("x"),
                new Expectation.Absent());
        pass(3);

        assertThat(types()).as("a staged version is not in effect").containsExactly("config.published",
                "config.published");
        assertThat(inbox.of("json").getFirst().toString())
                .contains("the-admin published orders (version 1) in default.");
    }

    @Test
    void tellsOfAChangeWithoutReview() {
        new NamespaceRules(local.store).set(ADMIN, NamespaceName.DEFAULT, 0,
                new NamespaceRules.ReviewRules(true, 1, false, 0));
        releases.apply(ADMIN, List.of(new ItemChange.Publish(new ItemKey(NamespaceName.DEFAULT, new ItemName("urgent")),
                new Publication(DocumentFormat.TEXT, "x", null), new ItemChange.Expectation.Absent())),
                Emergency.of(ADMIN, NamespaceName.DEFAULT, "Payments fail", 0));
        pass(1);

        assertThat(inbox.of("json")).singleElement().asString().contains("emergency.published", "urgent",
                "Payments fail");
    }

    @Test
    void tellsOfARollbackWithoutWhatApplicationsSaid() {
        startGrayRelease();
        reports.add(ADMIN, new ClientReport(NamespaceName.DEFAULT, new ClientName("orders-1"), "orders", true,
                List.of(new ItemReport(ORDERS.name(), 2, 1,
                        List.of(new BindingError("password", "hunter2 is no int"))))));
        new GrayDriver(grays, reports, GrayJudge.NONE, local.clock, new AuditLog(), Runnable::run, meters).round();
        pass(1);

        assertThat(inbox.of("json")).singleElement().asString().contains("gray_release.rolled_back",
                "\"automatic\":true", "/releases/orders/2", "from version 2 to 1", "1 reported errors");
        assertThat(inbox.posts).noneMatch(post -> post.body().contains("hunter2"));
    }

    @Test
    void reportsTheRollbackOfACanaryButNotItsPromotion() {
        for (boolean promoted : List.of(true, false)) {
            Value state = new ValueWriter(1).text("2.0").optionalText(null).octet(1).octet(5)
                    .instant(local.clock.instant()).optionalText(null).flag(true).flag(promoted).text("ERRORS")
                    .number(50).number(10).number(1000).number(900).number(0).number(1000).toValue();
            Outcome.await(local.store.commit(Txn.of(new PutKey(Key.of("canaries/default/orders"), state))));
        }
        pass(1);

        assertThat(inbox.of("json")).singleElement().asString().contains("canary.rolled_back",
                "rolled back automatically: 10 of 50 calls failed", "/services/orders");
    }

    @Test
    void reportsAStalledRolloutOnce() {
        Stalls.Stall stall = new Stalls.Stall(NamespaceName.DEFAULT, true, "orders", "2.0", 1, 7,
                new RolloutAnalysis("not_judged", "No requests", null, local.clock.instant(), null));
        for (int second = 0; second < 5; second++) {
            stalls.offer(stall);
            pass(1);
        }

        assertThat(inbox.of("json")).singleElement().asString().contains("rollout.stalled",
                "The canary 2.0 of orders in default is stalled at step 1, waiting for evidence. No requests.");
    }

    @Test
    void reportsAPublicationAfterWhichRequestsFail() {
        Value regression = new ValueWriter(1).number(2).text("orders").instant(local.clock.instant())
                .text("9 of 9 requests failed").flag(true).optionalText(null).toValue();
        Outcome.await(local.store.commit(Txn.of(new PutKey(Key.of("config/regressions/default/orders"), regression))));
        pass(1);

        assertThat(inbox.of("json")).singleElement().asString().contains("change.regressed",
                "after version 2 of orders was published: 9 of 9 requests failed. It was undone automatically.");
    }

    @Test
    void reportsProgressToAReceiverThatAsksForIt() {
        inbox.subscribe(EventType.ROLLOUT_PROGRESSED);
        members.values().forEach(Notifier::close);
        start();
        startGrayRelease();
        grays.pause(ADMIN, ORDERS, 2, 1, null);
        grays.promote(ADMIN, ORDERS, 2, 2, null);
        pass(5);

        assertThat(inbox.of("json")).extracting(one -> one.path("text").asString()).containsExactly(
                "The gray release 2 of orders in default has begun step 1.",
                "The gray release 2 of orders in default was promoted.");
    }

    @Test
    void tellsOfAnAbortButNotOfAPromotion() {
        startGrayRelease();
        grays.abort(ADMIN, ORDERS, 2, 1, null);
        grays.start(ADMIN, ORDERS, 1L, document("newer"), plan());
        grays.promote(ADMIN, ORDERS, 3, 1, null);
        pass(5);

        assertThat(inbox.of("json")).singleElement().asString().contains("\"automatic\":false", "aborted it");
    }

    @Test
    void tellsOfEachRequestForReviewAndKeepsTitlesFromCallingAChannel() {
        ChangeSetKey set = askForReview("<!channel> @all [a](b) & c");
        reviews.reopen(ADMIN, set, 3);
        reviews.request(ADMIN, set, 4);
        pass(5);

        assertThat(inbox.of("json")).extracting(one -> one.path("id").asString()).hasSize(2).doesNotHaveDuplicates();
        assertThat(inbox.of("chat").getFirst().path("text").asString()).endsWith(
                "asks for review of change set 1 in default: &lt;!channel&gt; @ all [a] (b) &amp; c"
                        + " <https://roster.example.org/console/ns/default/changes/1|Open in Roster>");
    }

    @Test
    void aRestartOfAllMembersLosesAndRepeatsNothing() {
        askForReview("delivered");
        pass(2);
        inbox.status = 503;
        askForReview("not delivered");
        pass(60);
        JsonNode tried = inbox.of("json").getLast();
        inbox.status = 200;
        inbox.posts.clear();

        restartAll(() -> askForReview("not noticed"));
        pass(60);
        restartAll(() -> {});
        pass(60);

        assertThat(inbox.of("json")).extracting(one -> one.path("data").path("title").asString())
                .containsExactly("not delivered", "not noticed");
        assertThat(inbox.of("json").getFirst()).isEqualTo(tried);
    }

    @Test
    void anOutageIsReportedOnceAndSoIsItsEndWhateverRestarts() {
        register("1", InstanceStatus.UP);
        pass(1);
        catalog.deregister(ADMIN, instance("1"));
        pass(5);
        restartAll(() -> {});
        pass(60);
        register("1", InstanceStatus.DOWN);
        restartAll(() -> {});
        pass(60);
        restartAll(() -> register("1", InstanceStatus.UP));
        pass(60);
        restartAll(() -> {});
        pass(60);

        assertThat(types()).containsExactly("service.unhealthy", "service.recovered");
        assertThat(inbox.of("json")).extracting(one -> one.path("data").path("unhealthySince").asString())
                .containsOnly("2026-01-31T12:00:02Z");
    }

    @Test
    void opensABacklogOfFormat1AndStartsDespiteADamagedOne() throws IOException {
        register("1", InstanceStatus.UP);
        Files.writeString(folder.resolve("a"), """
                {"format": 1, "revision": 0,
                 "waiting": {"json": [{"id": "%s", "since": "2026-01-31T11:59:00Z", "event": {
                   "type": "STORE_FULL", "namespace": {"value": "default"}, "subject": "store", "revision": 7,
                   "at": "2026-01-31T11:59:00Z", "text": "The store is full.", "page": "/cluster", "facts": {"bytes": 9}}}]},
                 "outages": [{"namespace": "default", "service": "orders", "reported": true, "cause": "gone",
                   "revision": 5, "began": "2026-01-31T11:50:00Z", "reports": 1}]}""".formatted(Event.hash("full")));
        Files.writeString(folder.resolve("b"), "{\"format\": 1, \"revi");

        restartAll(() -> {});
        pass(60);

        assertThat(types()).containsExactly("store.full", "service.recovered");
        assertThat(inbox.of("json").getFirst().toString()).contains("The store is full.", "\"bytes\":9");
    }

    @Test
    void aNewLeaderSendsWhatTheOldOneCouldNotUnderTheSameIdAndNothingElse() {
        askForReview("delivered");
        pass(2);
        inbox.status = 503;
        askForReview("not delivered");
        pass(120);
        JsonNode tried = inbox.of("json").getLast();
        assertThat(member("b").states(ADMIN).member()).isEqualTo("a");
        assertThat(member("b").states(ADMIN).receivers()).hasSize(2)
                .allMatch(one -> one.sent() == 1 && one.waiting() == 1 && "it answered 503".equals(one.failure()));

        members.remove("a").close();
        peers.lose("a");
        assertThat(member("b").states(ADMIN).member()).isEqualTo("b");
        leader = "b";
        inbox.status = 200;
        inbox.posts.clear();
        pass(60);

        assertThat(inbox.of("json")).containsExactly(tried);
    }

    @Test
    void aMemberWithoutABacklogTellsOfOutagesThatLastButNotOfOldRequests() throws IOException {
        askForReview("old");
        register("1", InstanceStatus.DOWN);
        pass(40);
        JsonNode told = inbox.of("json").getLast();
        inbox.posts.clear();

        members.remove("a").close();
        Files.delete(folder.resolve("a"));
        start("a");
        pass(40);

        assertThat(inbox.of("json")).extracting(one -> one.path("id")).containsExactly(told.path("id"));
    }

    @Test
    void onlyAdminsSendTestMessagesAndLearnWhatCameOfThem() {
        assertThat(member("b").test(ADMIN, null)).hasSize(2).allMatch(one -> one.failure() == null);
        assertThat(types()).containsExactly("test");
        inbox.status = 404;
        assertThat(member("a").test(ADMIN, "chat")).containsExactly(new Notifier.Tested("chat", "it answered 404"));

        assertThatThrownBy(() -> member("a").test(ADMIN, "chta")).hasMessageContaining("one of json, chat");
        assertThatThrownBy(() -> member("a").test(Callers.of(Role.EDITOR), null)).isInstanceOf(AccessException.class);
    }

    private void start(String member) {
        Notifier.Settings settings = new Notifier.Settings(
                List.of(inbox.receiver("json", Format.JSON), inbox.receiver("chat", Format.SLACK)),
                "https://roster.example.org/console", Duration.ofSeconds(30), Duration.ofSeconds(30),
                Duration.ofSeconds(30), null, folder.resolve(member));
        members.put(member, new Notifier(settings, local.store, () -> space, stalls, List::of,
                () -> new ClusterState("c", member, leader, 1, local.revision(), List.of(), 1, true), peers.of(member),
                local.clock, new Random(1), Runnable::run, NotificationMetrics.of(meters)));
    }

    private void restartAll(Runnable meanwhile) {
        members.values().forEach(Notifier::close);
        meanwhile.run();
        local.clock.advance(Duration.ofSeconds(20));
        start();
    }

    private Notifier member(String name) {
        return Objects.requireNonNull(members.get(name));
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            members.values().forEach(Notifier::round);
            local.clock.advance(Duration.ofSeconds(1));
        }
    }

    private List<String> types() {
        return inbox.of("json").stream().map(one -> one.path("type").asString()).toList();
    }

    private void register(String id, InstanceStatus status) {
        catalog.register(ADMIN, instance(id),
                new Registration(new Endpoint("h" + id, 1, false, Map.of()), null, status, Traits.NONE, List.of()));
    }

    private static InstanceKey instance(String id) {
        return new InstanceKey(new ServiceKey(NamespaceName.DEFAULT, new ServiceName("orders")), new InstanceId(id));
    }

    private ChangeSetKey askForReview(String title) {
        ChangeSetKey set = sets.create(ADMIN, NamespaceName.DEFAULT, new About(title, null)).key();
        sets.saveDraft(ADMIN, set, 1, new ItemChange.Publish(ORDERS, document("new"), new Expectation.Absent()));
        reviews.request(ADMIN, set, 2);
        return set;
    }

    private void startGrayRelease() {
        releases.publish(ADMIN, ORDERS, document("old"), new Expectation.Absent());
        grays.start(ADMIN, ORDERS, 1L, document("new"), plan());
    }

    private static GrayPlan plan() {
        return new GrayPlan(List.of(new GrayStep(Set.of("orders-1"), List.of(), Map.of(), null, Duration.ofHours(1))),
                false, 0, 0, 0);
    }

    private static Publication document(String content) {
        return new Publication(DocumentFormat.TEXT, content, null);
    }
}
