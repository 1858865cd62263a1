package dev.roster.server.rollout.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.roster.api.rollout.RequestReportRequest;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.NoPeers;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.Emergencies;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Release;
import dev.roster.server.config.RolloutPolicy;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.config.undo.Undos;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.fixture.MemorySecretStore;
import dev.roster.server.fixture.Vaults;
import dev.roster.server.registry.health.InstanceHistory;
import dev.roster.server.registry.health.LostConnections;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.rollout.analysis.RequestHistory;
import dev.roster.server.rollout.analysis.ServedRequests;
import dev.roster.server.rollout.cause.Cause;
import dev.roster.server.rollout.cause.Causes;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One member with the real undo. The test reports for the application {@code orders}, as its starter would. */
class PublicationWatchTest {
    private static final Caller ADMIN = Callers.of(Role.ADMIN);
    private static final NamespaceName SHOP = new NamespaceName("shop");
    private static final String FLAGS = """
            {"flags": {"f": {"state": "%s", "variants": {"on": true, "off": false}, "defaultVariant": "%s"}}}""";

    private final LocalStore local = new LocalStore();
    private final MemorySecretStore remote = new MemorySecretStore(local);
    private final SecretVault vault = Vaults.open(local).with(remote.clients);
    private final ConfigReleases releases = new ConfigReleases(local.store, local.clock, new SimpleMeterRegistry(),
            vault);
    private final NamespaceRules rules = new NamespaceRules(local.store);
    private final RequestHistory history = new RequestHistory(new NoPeers(), _ -> true, local.clock);
    private final ServedRequests served = new ServedRequests(local.store,
            history, (_, _) -> false, new NoPeers(), _ -> true,
            local.clock);
    private final Causes causes = new Causes(local.store, history,
            new DeliveryReports(local.store, "a", local.clock, new SimpleMeterRegistry()),
            new InstanceHistory(local.store, local.clock), new LostConnections(local.clock), local.clock);
    private final PublicationWatch watch = new PublicationWatch(local.store, served, causes, new AutomaticUndo(
            new Undos(local.store, releases, new ChangeSets(local.store, local.clock),
                    local.clock)::revertAutomatically,
            new AuditLog()), Runnable::run, local.clock);
    private final Map<String, Long> items = new HashMap<>();
    private List<String> changed = List.of();

    @BeforeEach
    void serveWithoutErrors() {
        publish("orders", "size: 10");
        publish("orders-prod", "limit: 1");
        publish("application", "shared: 1");
        publish("roster.flags.orders", FLAGS.formatted("ENABLED", "off"));
        run(10, 0);
    }

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void aFindingNamesOnlyTheLastChangeAndEndsWithTheFix() {
        publish("orders-prod", "limit: 2");
        run(10, 0);
        publish("orders", "size: 0");
        run(10, 50);
        assertThat(open()).extracting(Regression::item, Regression::version, Regression::undone)
                .containsExactly(tuple(item("orders"), 2L, false));

        publish("orders", "size: 5");
        assertThat(open()).isEmpty();
        run(40, 0);
        assertThat(local.store.view().count(Regression.ALL)).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lateFailuresAreNotThoseOfAPublication(boolean rotated) {
        remote.bind(local, vault, SHOP, null, "*", "db");
        remote.rotate(local, vault, "db", "first");
        publish("application", "password: '{vault}db#password'");
        run(60, 0);
        publish("orders", "size: 11");
        run(30, 0);
        remote.rotate(local, vault, "db", rotated ? "second" : "first");
        run(20, 50);

        assertThat(open()).isEmpty();
        assertThat(causes.all()).singleElement().extracting(one -> one.cause().kind())
                .isEqualTo(rotated ? Cause.Kind.ROTATION : Cause.Kind.UNKNOWN);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60})
    void aPublicationIsNotUndoneIfARotationCameWithIt(int secondsBetween) {
        automaticUndo();
        remote.bind(local, vault, SHOP, null, "*", "db");
        remote.rotate(local, vault, "db", "first");
        publish("application", "password: '{vault}db#password'");
        run(60, 0);
        remote.rotate(local, vault, "db", "second");
        run(secondsBetween, 0);
        publish("orders", "size: 11");
        run(6, 50);

        assertThat(content("orders")).isEqualTo(secondsBetween == 0 ? "size: 11" : "size: 10");
        assertThat(open().getFirst().notUndoneBecause()).isEqualTo(
                secondsBetween == 0 ? "A secret of application was rotated at that time, and may be the cause" : null);
    }

    @Test
    void aFindingLastsAsLongAsTheFailures() {
        publish("orders", "size: 0");
        run(600, 50);
        assertThat(open()).hasSize(1);

        run(120, 0);
        assertThat(open()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void undoesOnceAndAsAWhole(boolean review) {
        automaticUndo();
        releases.apply(ADMIN, List.of(change("orders", "size: 0"), change("orders-prod", "limit: 2")), null);
        rules.set(ADMIN, SHOP, 0, new NamespaceRules.ReviewRules(review, 1, false, 0));
        receive("orders", "orders-prod");
        run(6, 50);
        assertThat(content("orders") + ", " + content("orders-prod")).isEqualTo("size: 10, limit: 1");
        assertThat(open()).singleElement().matches(Regression::undone);
        assertThat(new Emergencies(local.store, local.clock).waiting(ADMIN, SHOP).versions()).hasSize(review ? 2 : 0);

        receive("orders", "orders-prod");
        run(30, 50);
        assertThat(content("orders")).isEqualTo("size: 10");
    }

    @Test
    void anOutageThatWasUndoneDoesNotHideTheNext() {
        publish("orders", "size: 0");
        run(45, 50);
        publish("orders", "size: 10");
        run(180, 0);
        automaticUndo();

        publish("orders", "size: 9");
        run(15, 5);

        assertThat(content("orders")).isEqualTo("size: 10");
    }

    @Test
    void theFailuresOfAGrayReleaseDoNotExcuseItsPromotion() {
        run(60, 0);
        automaticUndo();
        releases.apply(ADMIN, List.of(
                new ItemChange.Stage(item("orders"), 1L, new Publication(DocumentFormat.YAML, "size: 9", null))));
        items.put("shop/orders", 2L);
        run(15, 5);

        releases.apply(ADMIN, List.of(new ItemChange.Promote(item("orders"), 1L, 2, null)));
        receive("orders");
        run(15, 5);

        assertThat(content("orders")).isEqualTo("size: 10");
    }

    @Test
    void keepsARotatedLoginAndUndoesTheRest() {
        publish("orders", "size: 10\ndb.user: old\ndb.password: '{secret}a'");
        run(10, 0);
        automaticUndo();

        publish("orders", "size: 0\ndb.user: new\ndb.password: '{secret}b'");
        String bad = content("orders");
        run(6, 50);

        assertThat(content("orders")).isEqualTo(bad.replace("size: 0", "size: 10"));
        assertThat(open()).singleElement().matches(Regression::undone).extracting(Regression::notUndoneBecause)
                .asString().contains("db.password, db.user");
    }

    @Test
    void undoesAFlagChange() {
        automaticUndo();
        publish("roster.flags.orders", FLAGS.formatted("ENABLED", "on"));
        run(6, 50);

        assertThat(content("roster.flags.orders")).isEqualTo(FLAGS.formatted("ENABLED", "off"));
    }

    @Test
    void keepsADisabledFlag() {
        automaticUndo();
        publish("roster.flags.orders", FLAGS.formatted("DISABLED", "on"));

        assertKept("It disables a flag");
    }

    @Test
    void keepsAMergedUndo() {
        automaticUndo();
        releases.apply(ADMIN,
                List.of(new ItemChange.Repair(item("orders"), new Publication(DocumentFormat.YAML, "size: 3", null),
                        new Expectation.Version(1))),
                null);
        receive("orders");

        assertKept("It may itself be an undo");
        assertThat(local.store.view().find(Key.of("config/repairs/shop/orders")).orElseThrow().value())
                .isEqualTo(hex("01"));
    }

    @Test
    void keepsARevertByHand() {
        automaticUndo();
        publish("orders", "size: 11");
        run(10, 0);
        publish("orders", "size: 10");

        assertKept("It may itself be an undo");
    }

    @Test
    void keepsWhatItHasUndoneBefore() {
        automaticUndo();
        publish("orders", "size: 0");
        run(6, 50);
        receive("orders");
        run(30, 0);
        publish("orders", "size: 0");

        assertKept("It repeats version 2, and Roster undoes a change only once");
    }

    @Test
    void keepsASharedItem() {
        automaticUndo();
        publish("application", "shared: 2");

        assertKept("It changes an item that is not");
    }

    @Test
    void doesNotBlameAChangeThatWorkedAtFirst() {
        automaticUndo();
        publish("orders", "size: 11");
        run(5, 0);
        run(120, 50);

        assertThat(open()).isEmpty();
        assertThat(content("orders")).isEqualTo("size: 11");
    }

    @Test
    void anOutageThatBeganBeforeIsNotBlamedOnTheChange() {
        run(12, 50);
        publish("orders", "size: 11");
        run(60, 50);

        assertThat(open()).isEmpty();
    }

    @Test
    void readsAndWritesFormat1() {
        Regression regression = new Regression(item("orders"), 2, new ServiceName("o"), Instant.ofEpochSecond(1), "e",
                true, null, false);
        Value sample = hex("0104016f020001650100");

        assertThat(regression.write()).isEqualTo(sample);
        assertThat(Regression.read(new KeyValue(Key.of("config/regressions/shop/orders"), sample, Revision.ZERO,
                Revision.ZERO, 1, LeaseId.NONE)))
                .isEqualTo(regression);

    }

    private static Value hex(String digits) {
        return Value.of(HexFormat.of().parseHex(digits));
    }

    private void assertKept(String reason) {
        run(15, 50);
        assertThat(open()).singleElement().extracting(Regression::notUndoneBecause).asString().startsWith(reason);
    }

    private void automaticUndo() {
        rules.set(ADMIN, SHOP, 0,
                new RolloutPolicy(true, 0, false, false, Duration.ofMinutes(1), List.of(), null, null, 0));
    }

    @Test
    void aChangeJustAfterAnOutageBeganIsNotBlamed() {
        run(2, 50);
        publish("orders", "size: 11");
        run(40, 50);

        assertThat(open()).isEmpty();
    }

    private void publish(String name, String content) {
        releases.apply(ADMIN, List.of(change(name, content)), null);
        receive(name);
    }

    private ItemChange change(String name, String content) {
        Long version = items.get("shop/" + name);
        return new ItemChange.Publish(item(name),
                new Publication(content.startsWith("{") ? DocumentFormat.JSON : DocumentFormat.YAML, content, null),
                version == null ? new Expectation.Absent() : new Expectation.Version(version));
    }

    private void receive(String... names) {
        changed = Stream.of(names).map(name -> "shop/" + name).toList();
        Stream.of(names).forEach(name -> items.put("shop/" + name, release(name).entry().version()));
    }

    private void run(int seconds, int errors) {
        for (int second = 0; second < seconds; second++) {
            local.pass(Duration.ofSeconds(1));
            served.report(ADMIN, new ServiceKey(SHOP, new ServiceName("orders")),
                    new RequestReportRequest("one", null, null,
                            items, changed, Duration.ofSeconds(1), errors, 0, 0, 0, List.of(50)));
            history.send();
            watch.round();
        }
    }

    private List<Regression> open() {
        return Regression.open(local.store.view(), ADMIN, SHOP);
    }

    private String content(String name) {
        return release(name).content();
    }

    private Release release(String name) {
        return new ConfigView(local.store.view()).getRelease(item(name));
    }

    private static ItemKey item(String name) {
        return new ItemKey(SHOP, new ItemName(name));
    }
}
