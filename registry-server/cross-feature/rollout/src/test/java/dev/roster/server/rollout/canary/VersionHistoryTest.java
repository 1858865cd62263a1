package dev.roster.server.rollout.canary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.canary.CallSummary;
import dev.roster.api.canary.CanaryActionRequest.CanaryAction;
import dev.roster.api.canary.CanaryPhase;
import dev.roster.api.canary.CanaryReason;
import dev.roster.routing.CanaryShare;
import dev.roster.routing.KnownVersions;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VersionHistoryTest extends Deployments {

    @Test
    void noChangeOfTheItemRevivesARejectedVersion() {
        canary("2", 2, CanaryAction.PROMOTE);
        canary("3", 2, CanaryAction.ROLL_BACK);

        plan("2");
        assertThat(traffic()).isEqualTo(Map.of("2", 100));
        assertThat(status().phase()).isEqualTo(CanaryPhase.PROMOTED);
        deleteItem();
        a.driver.round();
        assertThat(traffic()).containsOnlyKeys("1", "2");
        plan("3");
        assertThat(status().phase()).isEqualTo(CanaryPhase.ROLLED_BACK);
    }

    @Test
    void aHotfixOfTheBaselineGetsTheRequests() {
        publish("canary: {version: '2', baseline: '1'}");
        a.driver.round();
        scale("2", 2);
        act(CanaryAction.ROLL_BACK);

        scale("1.1", 2);
        assertThat(traffic()).isEqualTo(Map.of("1", 50, "1.1", 50));
        scale("1", 0);
        assertThat(traffic()).isEqualTo(Map.of("1.1", 100));
        scale("1.1", 0);
        assertThat(status().actualPercent()).isEqualTo(100);
    }

    @Test
    void rejectedAndUnjudgedVersionsAreNoBaseline() {
        canary("2", 1, CanaryAction.ROLL_BACK);
        canary("3", 1, CanaryAction.RESTART);
        canary("4", 1, CanaryAction.RESTART);
        assertThat(traffic()).isEqualTo(Map.of("1", 50, "4", 50));

        local.pass(Duration.ofSeconds(3));
        a.report("1", 1000, 0);
        a.report("2", 1000, 1000);
        a.report("4", 1000, 100);
        a.driver.round();
        assertThat(status().reason()).isEqualTo(CanaryReason.ERRORS);
    }

    @Test
    void aFinishedPlanDoesNotAffectARollingUpdate() {
        canary("2", 5, CanaryAction.PROMOTE);
        scale("1", 0);
        scale("2", 1);
        scale("3", 4);

        assertThat(traffic()).isEqualTo(Map.of("2", 20, "3", 80));
    }

    @Test
    void oneNewInstanceGetsOnlyWhatItCanCarry() {
        scale("1", 9);
        canary("2", 1, CanaryAction.RESTART);
        assertThat(traffic()).containsEntry("2", 30);
        act(CanaryAction.PROMOTE);
        assertThat(traffic()).containsEntry("2", 30);

        scale("2", 5);
        assertThat(traffic()).containsEntry("2", 100);
        act(CanaryAction.ROLL_BACK);
        assertThat(traffic()).containsEntry("1", 100);
    }

    @Test
    void forgetsAVersionOnlyWhenItHasBeenGoneForSomeTime() {
        canary("2", 2, CanaryAction.ROLL_BACK);
        deleteItem();
        pass(15);
        scale("2", 0);
        pass(9);
        scale("2", 2);
        pass(2);
        assertThat(traffic()).containsOnlyKeys("1");

        scale("2", 0);
        pass(11);
        scale("2", 2);
        assertThat(traffic()).containsOnlyKeys("1", "2");
    }

    @Test
    void takesOverAVerdictThatAnOlderMemberHasStored() {
        canary("2", 2, CanaryAction.PROMOTE);
        CanaryState rolledBack = CanaryState.find(local.store.view(), ORDERS).orElseThrow().end(false,
                CanaryReason.MANUAL, StepSample.EMPTY, Instant.EPOCH, "ann");
        Outcome.await(local.store.commit(Txn.of(new Operation.PutKey(CanaryState.key(ORDERS), rolledBack.write()))));

        plan("3");

        assertThat(traffic()).containsOnlyKeys("1");
    }

    @Test
    void callersIgnoreAnEntryThatWasWrittenWithAnotherShare() {
        KnownVersions known = new KnownVersions(new CanaryShare("2", 100), Set.of("2"), Set.of(""), Set.of("a&b=%"));
        String entry = "share=100%25+2&rejected=a%26b%3D%25&stable=2&standby=";

        assertThat(known.text(1024)).isEqualTo(entry);
        assertThat(KnownVersions.in(Map.of(KnownVersions.METADATA, entry, CanaryShare.METADATA, "100% 2")))
                .isEqualTo(known);
        assertThat(KnownVersions.in(Map.of(KnownVersions.METADATA, entry))).isEqualTo(KnownVersions.NONE);
    }

    @Test
    void readsAndWritesFormat1() {
        Value sample = Value.of(HexFormat.of().parseHex("0102" + "0131085245504c4143454400" + "01320852454a454354454401"
                + "013201013101050200000100064552524f52536414d00fd00f00a01f"));

        VersionHistory history = VersionHistory.read(ORDERS, sample);

        assertThat(history.known(null)).isEqualTo(new KnownVersions(null, Set.of(), Set.of("1"), Set.of("2")));
        assertThat(history.endingOf("2").orElseThrow().verdict().canary()).isEqualTo(new CallSummary(50, 10, 1));
        assertThat(history.write()).isEqualTo(sample);
    }

    private void canary(String version, int count, CanaryAction action) {
        plan(version);
        scale(version, count);
        act(action);
    }

    private void pass(int minutes) {
        for (int i = 0; i < 6 * minutes; i++) {
            local.pass(Duration.ofSeconds(10));
            a.driver.round();
        }
    }
}
