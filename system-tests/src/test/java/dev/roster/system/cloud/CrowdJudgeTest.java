package dev.roster.system.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.cloud.History.Cause;
import dev.roster.system.cloud.History.Counter;
import dev.roster.system.cloud.History.Entry;
import dev.roster.system.cloud.History.Hold;
import dev.roster.system.cloud.History.Life;
import dev.roster.system.cloud.History.Lookup;
import dev.roster.system.cloud.History.Pulse;
import dev.roster.system.cloud.History.Read;
import dev.roster.system.cloud.History.Respite;
import dev.roster.system.cloud.History.Write;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The TTL is 5 s and the margin 1 s. */
class CrowdJudgeTest {

    private static final Life LIFE = new Life("EUREKA", 1, 0, 9_900, 10_000);

    @Test
    void findsAnInstanceThatIsMissingWhileItLives() {
        assertFinds("lost", LIFE, missing(1_001, 1_010));
        assertFinds("lost", LIFE, missing(14_800, 14_899));
    }

    @Test
    void acceptsALookupThatMayHaveBeenAnsweredBeforeOrAfterALife() {
        assertThat(violations(LIFE, missing(1_000, 5_000), missing(5_000, 14_900))).isEmpty();
    }

    @Test
    void takesNoElectionAsAnExcuseForALoss() {
        assertFinds("lost", LIFE, new Pulse(3_000, 1), new Pulse(9_000, 2), missing(8_000, 8_010));
    }

    @Test
    void findsADeadInstanceAfterTtlAndMargin() {
        assertThat(violations(LIFE, shown(16_000))).isEmpty();
        assertFinds("dead", LIFE, shown(16_001));
    }

    @Test
    void findsADeadInstanceThatComesBack() {
        assertFinds("dead", LIFE, missing(15_500, 15_510), shown(60_000));
    }

    @Test
    void grantsOneTtlAfterAnElection() {
        assertThat(violations(LIFE, new Pulse(14_500, 1), new Pulse(15_000, 2), shown(21_000))).isEmpty();
        assertFinds("dead", LIFE, new Pulse(14_500, 1), new Pulse(15_000, 2), shown(21_001));
    }

    @Test
    void grantsOneTtlAfterAStandstillButNotAfterAShortPause() {
        assertThat(violations(LIFE, new Pulse(13_999, 1), new Pulse(15_000, 1), shown(21_000))).isEmpty();
        assertFinds("dead", LIFE, new Pulse(14_000, 1), new Pulse(15_000, 1), shown(16_001));
    }

    @Test
    void grantsNothingForRespitesBeforeTheDeathOrAfterTheDeadline() {
        assertFinds("dead", LIFE, new Respite(Cause.START, 5_000, 9_000), new Respite(Cause.START, 16_001, 17_000),
                shown(16_500));
    }

    @Test
    void followsOneRespiteAfterAnother() {
        assertThat(violations(LIFE, new Respite(Cause.START, 20_000, 22_000), new Pulse(13_000, 1),
                new Pulse(15_000, 2), shown(28_000))).isEmpty();
    }

    @Test
    void findsStaleReadsOfKeysAtOnceAndOfConfigurationAfterTheMargin() {
        assertFinds("stale", new Write(Counter.KV, 2, 100), new Read(Counter.KV, "m1", 1, 101));
        assertFinds("stale", new Write(Counter.CONFIG, 2, 100), new Read(Counter.CONFIG, "m1", 1, 1_101));
        assertThat(violations(new Write(Counter.CONFIG, 2, 100), new Read(Counter.CONFIG, "m1", 1, 1_100),
                new Read(Counter.CONFIG, "m1", 2, 2_000), new Read(Counter.KV, "m1", 1, 2_000))).isEmpty();
    }

    @Test
    void findsTwoHoldersOfTheLock() {
        assertFinds("two holders", new Hold("b", 99, 200), new Hold("a", 0, 100));
        assertThat(violations(new Hold("a", 0, 100), new Hold("b", 100, 200), new Hold("told too late", 150, 90)))
                .isEmpty();
    }

    private static Lookup missing(long began, long ended) {
        return new Lookup("DNS", began, ended, Set.of(2));
    }

    private static Lookup shown(long began) {
        return new Lookup("DNS", began, began + 3_000, Set.of(1));
    }

    private static void assertFinds(String violation, Entry... entries) {
        assertThat(violations(entries)).singleElement().asString().startsWith(violation);
    }

    private static List<String> violations(Entry... entries) {
        History history = new History();
        List.of(entries).forEach(history::add);
        return new CrowdJudge(history, Duration.ofSeconds(5), Duration.ofSeconds(1)).violations();
    }
}
