package dev.roster.server.rollout.canary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.canary.CallSummary;
import dev.roster.api.canary.CanaryActionRequest;
import dev.roster.api.canary.CanaryActionRequest.CanaryAction;
import dev.roster.api.canary.CanaryReason;
import dev.roster.routing.CanaryShare;
import dev.roster.routing.KnownVersions;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.history.Decision;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.ServiceDefinition;
import dev.roster.server.registry.ServiceDefinitions;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueWriter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CanaryDriverTest extends TwoMembers {
    private static final String PLAN = "canary: {version: '2', baseline: '1', steps: [5, 50], interval: 1m}";

    private final ConfigReleases releases = new ConfigReleases(local.store, local.clock, new SimpleMeterRegistry());
    private final ServiceDefinitions definitions = new ServiceDefinitions(local.store, local.clock);
    private long version;

    @BeforeEach
    void start() {
        new ServiceCatalog(local.store, local.clock, new Random(2)).register(EDITOR,
                new InstanceKey(ORDERS, new InstanceId("2")),
                new Registration("127.0.0.1", 81, false, Duration.ofHours(1), null, Map.of("version", "2")));
        publish(PLAN);
    }

    @Test
    void eachStepNeedsItsOwnCallsAndInterval() {
        local.pass(Duration.ofMinutes(10));
        healthyCalls(a);
        assertThat(round(a)).as("the interval counts from the first call").isEqualTo("5% 2");
        local.pass(Duration.ofMinutes(1));
        assertThat(round(a)).as("calls have stopped").isEqualTo("5% 2");
        healthyCalls(a);
        assertThat(round(a)).isEqualTo("50% 2");
        assertThat(round(a)).isEqualTo("50% 2");

        healthyCalls(b);
        local.pass(Duration.ofMinutes(1));
        healthyCalls(b);
        assertThat(round(a)).isEqualTo("100% 2");

        publish("rules: []");
        assertThat(local.store.view().count(CanaryState.ALL)).isZero();
        assertThat(share()).isEqualTo("none");
        new ServiceCatalog(local.store, local.clock, new Random(2)).deregister(EDITOR,
                new InstanceKey(ORDERS, new InstanceId("2")));
        for (int i = 0; i < 25; i++) {
            local.pass(Duration.ofSeconds(30));
            a.driver.round();
        }
        assertThat(new RegistryView(local.store.view()).findDefinition(ORDERS)).isEmpty();
    }

    @Test
    void aNewLeaderUsesTheCountsThatSurvive() {
        healthyCalls(a);
        b.report("1", 1000, 0);
        b.report("2", 25, 5);
        down.add("a");
        assertThat(round(b)).isEqualTo("5% 2");

        b.statistics.expire();
        b.report("2", 25, 5);
        assertThat(round(b)).isEqualTo("none");
        assertThat(b.canaries.get(EDITOR, ORDERS).canaryCalls()).isEqualTo(new CallSummary(50, 10, 1));
    }

    @Test
    void neitherAnEarlierOutageNorAThirdVersionExcusesErrors() {
        a.report("1", 9000, 9000);
        local.pass(Duration.ofMinutes(1));
        a.report("1", 1000, 0);
        a.report("0", 9000, 9000);
        b.report("2", 50, 10);

        assertThat(round(a)).isEqualTo("none");
    }

    @Test
    void aRollbackLastsUntilARestartOrAnotherVersion() {
        act(CanaryAction.ROLL_BACK);
        publish(PLAN.replace("[5", "[10"));
        assertThat(round(a)).isEqualTo("none");

        act(CanaryAction.RESTART);
        assertThat(round(a)).isEqualTo("10% 2");

        publish(PLAN.replace("'2'", "'3'"));
        assertThatThrownBy(() -> act(CanaryAction.PROMOTE)).hasMessageContaining("is version 3");
        assertThat(round(a)).isEqualTo("5% 3");
    }

    @Test
    void aHeldCanaryAdvancesOnlyWhenItIsResumed() {
        Outcome.await(local.store.commit(new Txn(List.of(),
                Canaries.hold(local.store.view(), ORDERS, "Held", local.clock.instant()), List.of())));
        healthyCalls(a);
        local.pass(Duration.ofMinutes(1));
        healthyCalls(a);
        assertThat(round(a)).isEqualTo("5% 2");
        assertThat(a.canaries.get(EDITOR, ORDERS).analysis()).extracting("waitingFor").isEqualTo("resume");

        act(CanaryAction.RESUME);

        healthyCalls(a);
        local.pass(Duration.ofMinutes(1));
        healthyCalls(a);
        assertThat(round(a)).isEqualTo("50% 2");
    }

    @Test
    void aStaleLeaderCannotUndoARollback() {
        ReadView stale = local.store.view();
        act(CanaryAction.ROLL_BACK);

        assertThat(
                b.canaries.replace(stale, CanaryState.find(stale, ORDERS).orElseThrow(), Decision.Kind.STARTED, null))
                .isFalse();
    }

    @Test
    void theShareAndTheUsersDefinitionSurviveEachOther() {
        definitions.remove(EDITOR, ORDERS);
        assertThat(share()).isEqualTo("5% 2");

        definitions.define(EDITOR, ORDERS,
                new ServiceDefinition(0, "team", true, Map.of(CanaryShare.METADATA, "100% 2"), Map.of()));
        assertThat(share()).isEqualTo("5% 2");

        act(CanaryAction.ROLL_BACK);
        assertThat(definitions.get(EDITOR, ORDERS).definition())
                .isEqualTo(new ServiceDefinition(0, "team", true, Map.of(KnownVersions.METADATA, "share=&rejected=2"),
                        Map.of()));
    }

    @Test
    void anUnreadableStateDoesNotStopOtherCanaries() {
        Outcome.await(
                local.store.commit(Txn.of(new Operation.PutKey(CanaryState.key(WEB), new ValueWriter(99).toValue()))));
        a.report("1", 1000, 0);
        a.report("2", 50, 50);

        assertThat(round(a)).isEqualTo("none");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"'2'|2.0|canary.version", "'1'|'2'|canary.baseline", "50|5|canary.steps[1]",
            "50|100|canary.steps[1]", "50|7.5|canary.steps[1]", "1m|60|canary.interval",
            "steps|step|canary.step"}, quoteCharacter = '"')
    void namesTheInvalidField(String valid, String invalid, String path) {
        assertThatThrownBy(() -> publish(PLAN.replace(valid, invalid))).hasMessageContaining(path);
    }

    @Test
    void readsAndWritesFormat1() {
        Value sample = Value.of(HexFormat.of().parseHex("01013201013101050200000100064552524f52536414d00fd00f00a01f"));
        CanaryState state = new CanaryState(ORDERS, 0, "2", "1", 1, 5, Instant.ofEpochSecond(1), null,
                new CanaryState.Verdict(false, CanaryReason.ERRORS, new CallSummary(50, 10, 1),
                        new CallSummary(1000, 0, 2)));

        assertThat(state.write()).isEqualTo(sample);
        assertThat(CanaryState.read(
                new KeyValue(Key.of("canaries/shop/orders"), sample, Revision.ZERO, Revision.ZERO, 1, LeaseId.NONE)))
                .isEqualTo(state);
    }

    private void publish(String content) {
        releases.publish(EDITOR, new ItemKey(SHOP, new ItemName("roster.routing.orders")),
                new Publication(DocumentFormat.YAML, content, null),
                version == 0 ? new Expectation.Absent() : new Expectation.Version(version));
        version++;
        a.driver.round();
    }

    private void act(CanaryAction action) {
        a.canaries.act(EDITOR, ORDERS, new CanaryActionRequest(action, "2"));
    }

    private static void healthyCalls(Member member) {
        member.report("1", 1000, 0);
        member.report("2", 200, 0);
    }

    private String round(Member leader) {
        leader.driver.round();
        return share();
    }

    private String share() {
        return new RegistryView(local.store.view()).service(ORDERS).definition().metadata()
                .getOrDefault(CanaryShare.METADATA, "none");
    }
}
