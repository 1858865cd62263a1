package dev.roster.server.config.gray;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.changeset.ChangeSetPublisher;
import dev.roster.server.config.delivery.ClientName;
import dev.roster.server.config.delivery.ClientReport;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.delivery.DeliveryState;
import dev.roster.server.config.delivery.ItemClients;
import dev.roster.server.config.delivery.PropertyStates;
import dev.roster.server.config.delivery.PropertyStates.Property;
import dev.roster.server.config.delivery.SharedReports;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.gray.GrayRelease.GrayPlan;
import dev.roster.server.config.gray.GrayRelease.Status;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Gray releases that do not test their version: what they warn of, and when they wait. */
class GrayWarningsTest {
    private static final Caller EDITOR = Callers.of(Role.EDITOR);
    private static final ItemKey ORDERS = new ItemKey(NamespaceName.DEFAULT, new ItemName("orders"));
    private static final Duration BAKE = GrayDriver.SETTLE;

    private final LocalStore local = new LocalStore();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final ConfigReleases releases = new ConfigReleases(local.store, local.clock, meters);
    private final DeliveryReports reports = new DeliveryReports(local.store, "one", local.clock, meters);
    private final GrayReleases grays = new GrayReleases(local.store, releases,
            new ChangeSetPublisher(local.store, releases, local.clock), reports, local.clock);
    private final GrayDriver driver = new GrayDriver(grays, reports, GrayJudge.NONE, local.clock, new AuditLog(),
            Runnable::run,
            meters);
    private final GrayWarnings warnings = new GrayWarnings(new ItemClients(local.store, reports),
            (_, _, _) -> Set.of("registered:80"));

    private final Map<String, Runnable> latest = new HashMap<>();

    @BeforeEach
    void publish() {
        releases.publish(EDITOR, ORDERS, new Publication(DocumentFormat.TEXT, "old", null), new Expectation.Absent());
        driver.round();
    }

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void waitsWhileNoClientHasTriedTheVersion() {
        start(step("a:80", "b:80"));
        report(reports, "a", 2, DeliveryState.NEEDS_RESTART);
        report(reports, "b", 2, DeliveryState.OVERRIDDEN);

        bake();

        assertThat(release().status()).isEqualTo(Status.RUNNING);
        assertThat(warnings()).containsExactly(new GrayWarning("not-tried", 1, "Clients that have not tried the"
                + " version: 2 of 2 (waiting for a restart: 1, changed property overridden: 1)", List.of(), true));

        report(reports, "a", 2, DeliveryState.IN_EFFECT);
        assertThat(warnings()).extracting(GrayWarning::code, GrayWarning::blocking)
                .containsExactly(tuple("not-tried", false));
        driver.round();
        assertThat(release().status()).as("the bake time counts from the first trial").isEqualTo(Status.RUNNING);
        bake();

        assertThat(release().status()).isEqualTo(Status.PROMOTED);
        assertThat(release().timeline().getLast().detail()).isNull();
        assertThat(warnings()).isEmpty();
    }

    @Test
    void staysHeldWhenTheCanaryIsGoneEvenUnderANewLeader() {
        start(step("a:80"));
        report(reports, "a", 2, DeliveryState.NEEDS_RESTART);
        driver.round();
        GrayDriver next = new GrayDriver(grays, reports, GrayJudge.NONE, local.clock, new AuditLog(), Runnable::run,
                new SimpleMeterRegistry());
        next.round();

        local.clock.advance(DeliveryReports.LIFETIME.plusSeconds(1));
        driver.round();
        next.round();

        assertThat(release().status()).isEqualTo(Status.RUNNING);
        assertThat(warnings()).extracting(GrayWarning::code, GrayWarning::blocking)
                .containsExactly(tuple("unknown-instances", false), tuple("no-client-reached", true));
        assertThat(holds())
                .extracting(hold -> hold.key().utf8(), hold -> HexFormat.of().formatHex(hold.value().toBytes()))
                .containsExactly(tuple("config/held-steps/default/orders/2/1", "0100"));

        report(reports, "a", 2, DeliveryState.IN_EFFECT);
        next.round();
        bake();
        driver.round();

        assertThat(release().status()).isEqualTo(Status.PROMOTED);
        assertThat(holds()).isEmpty();
    }

    @Test
    void isNotHeldByARestartThatAnEarlierVersionNeeds() {
        start(step("a:80"));
        report(reports, "a", 2, new Property("port", DeliveryState.NEEDS_RESTART, null, 1),
                new Property("size", DeliveryState.IN_EFFECT, null, 2));
        assertThat(warnings()).isEmpty();
        assertThat(grays.trial(release()).count().applied()).isZero();
        assertThat(grays.trial(release()).count().states().needsRestart()).isOne();

        bake();

        assertThat(release().status()).isEqualTo(Status.PROMOTED);
    }

    @Test
    void seesAnOverrideBehindAnEarlierRestartOnAnotherMember() {
        start(step("a:80"));
        SimpleMeterRegistry others = new SimpleMeterRegistry();
        DeliveryReports two = new DeliveryReports(local.store, "two", local.clock, others);
        report(two, "a", 2, new Property("port", DeliveryState.NEEDS_RESTART, null, 1),
                new Property("size", DeliveryState.OVERRIDDEN, null, 2));
        new SharedReports(local.store, two, "two", new Random(7), () -> false, others).tick();

        bake();

        assertThat(release().status()).isEqualTo(Status.RUNNING);
        assertThat(warnings()).extracting(GrayWarning::message).singleElement().asString()
                .endsWith("(waiting for a restart: 0, changed property overridden: 1)");
    }

    @Test
    void goesOnWithoutClientsAndRecordsThat() {
        start(step("registered:80"));
        assertThat(warnings()).extracting(GrayWarning::code, GrayWarning::blocking)
                .containsExactly(tuple("no-client-reached", false));

        bake();

        assertThat(release().status()).isEqualTo(Status.PROMOTED);
        assertThat(release().timeline().getLast().detail()).isEqualTo("Step 1 has reached no client that reports");
        assertThat(releases.getRelease(EDITOR, ORDERS).entry().comment()).isNull();
    }

    @Test
    void warnsOfALaterStepWhoseInstancesDoNotReport() {
        start(step("a:80"), step("registered:80"));
        report(reports, "a", 2, DeliveryState.IN_EFFECT);

        bake();

        assertThat(warnings()).extracting(GrayWarning::message)
                .containsExactly("Step 2 has reached no further client that reports");
    }

    @Test
    void namesInstancesThatAreNeitherRegisteredNorReporting() {
        report(reports, "a", 2, DeliveryState.IN_EFFECT);
        report(reports, "b", 1, DeliveryState.IN_EFFECT);

        start(step("a:80", "orders:b", "registered:80"), step("typo:80", "b:80"));

        assertThat(warnings()).extracting(GrayWarning::code, GrayWarning::step, GrayWarning::instances)
                .containsExactly(tuple("unknown-instances", 2, List.of("typo:80")));
    }

    @Test
    void doesNotCallAnInstanceUnknownThatMayReportToAnotherMember() {
        SimpleMeterRegistry others = new SimpleMeterRegistry();
        DeliveryReports two = new DeliveryReports(local.store, "two", local.clock, others);
        IntStream.range(10, 50).forEach(i -> report(two, "c" + i, 2, DeliveryState.IN_EFFECT));
        new SharedReports(local.store, two, "two", new Random(7), () -> false, others).tick();

        start(step("c10:80", "c49:80"));

        assertThat(warnings()).extracting(GrayWarning::code, GrayWarning::instances)
                .containsExactly(tuple("unconfirmed-instances", List.of("c49:80")));
    }

    private void start(GrayStep... steps) {
        grays.start(EDITOR, ORDERS, 1L, new Publication(DocumentFormat.TEXT, "new", null),
                new GrayPlan(List.of(steps), true, 0, 0, 0));
    }

    private static GrayStep step(String... instances) {
        return new GrayStep(Set.of(instances), List.of(), Map.of(), null, BAKE);
    }

    /** The clients repeat their reports at its end. */
    private void bake() {
        driver.round();
        local.clock.advance(BAKE);
        latest.values().forEach(Runnable::run);
        driver.round();
    }

    private GrayRelease release() {
        return grays.get(EDITOR, ORDERS, 2);
    }

    private List<GrayWarning> warnings() {
        return warnings.of(EDITOR, grays.trial(release()));
    }

    private void report(DeliveryReports member, String host, long version, DeliveryState state) {
        report(member, host, version, new Property("size", state, null, version));
    }

    private List<KeyValue> holds() {
        return local.store.view().read(KeyRange.prefix("config/held-steps/"), 10).keys();
    }

    private void report(DeliveryReports member, String host, long version, Property... properties) {
        latest.put(host,
                () -> member.add(EDITOR,
                        new ClientReport(NamespaceName.DEFAULT, new ClientName("orders:" + host), "orders", true,
                                List.of(new ItemReport(ORDERS.name(), version, version, List.of(),
                                        PropertyStates.of(List.of(properties)))),
                                "orders", host + ":80")));
        latest.get(host).run();
    }
}
