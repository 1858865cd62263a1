package dev.roster.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.cluster.ClusterStatus;
import dev.roster.cli.admin.RollingUpgrade.Plan;
import dev.roster.cli.admin.RollingUpgrade.Seen;
import dev.roster.cli.command.Refused;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The order of an upgrade, and where it stops, with members and a clock that do as the test says. */
class RollingUpgradeTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration SETTLE = Duration.ofSeconds(10);
    private static final Plan ANY = new Plan(null, Set.of(), TIMEOUT, SETTLE, false);

    private final Fake fleet = new Fake("a", "b", "c");
    private final List<String> said = new ArrayList<>();

    private static final class Member {
        private String version = "1.0";
        private boolean voter = true;
        private int process;
        private long backAt;
        private long lag;
        private boolean ready = true;
        private boolean crashes;
        private long postponedUntil;
    }

    private static final class Fake implements RollingUpgrade.Fleet {
        private final Map<String, Member> members = new TreeMap<>();
        private final List<String> steps = new ArrayList<>();
        private String leader = "a";
        private long millis;
        private long nextAnswerMillis;
        private boolean clings;
        private boolean finalized;
        private Consumer<Member> program = member -> member.version = "2.0";

        Fake(String... names) {
            List.of(names).forEach(name -> members.put(name, new Member()));
        }

        @Override
        public Seen look(String name) throws Refused {
            millis += nextAnswerMillis;
            nextAnswerMillis = 0;
            Member member = members.get(name);
            if (member.backAt > millis) {
                throw new Refused(name + " does not respond.");
            }
            List<ClusterStatus.Member> all = members.entrySet().stream()
                    .map(one -> new ClusterStatus.Member(one.getKey(), null, one.getValue().voter,
                            one.getValue().backAt <= millis, one.getValue().version, 4, null, null, null, null))
                    .toList();
            // A revision every millisecond: nobody is ever asked at the same one twice.
            return new Seen(
                    new ClusterStatus("id", name, leader, 1, 1_000_000 + millis - member.lag, all, 2, finalized, null,
                            Instant.EPOCH),
                    member.ready, member.process + "/" + (member.crashes ? millis / 4000 : 0));
        }

        @Override
        public void handOver(String from, String successor) throws Refused {
            if (clings) {
                throw new Refused("no answer");
            }
            steps.add(from + " to " + successor);
            leader = successor;
        }

        @Override
        public void postponeFinalizing(String name, Duration time) {
            members.get(name).postponedUntil = millis + time.toMillis();
        }

        @Override
        public void restart(String name) {
            assertThat(members.entrySet()).as("the others")
                    .allMatch(other -> other.getKey().equals(name) || other.getValue().backAt <= millis);
            steps.add(name);
            Member member = members.get(name);
            member.process++;
            member.backAt = millis + 5000;
            program.accept(member);
        }

        @Override
        public long nanoTime() {
            return millis * 1_000_000;
        }

        @Override
        public void sleep(Duration time) {
            millis += time.toMillis();
        }
    }

    private String run(Plan plan) throws Exception {
        return new RollingUpgrade(List.copyOf(fleet.members.keySet()), fleet, plan, said::add).run();
    }

    private static Plan to(String version) {
        return new Plan(version, Set.of(), TIMEOUT, SETTLE, false);
    }

    @Test
    void takesLearnersFirstAndTheLeaderLastAfterItHasHandedOver() throws Exception {
        fleet.members.put("d", new Member());
        fleet.members.get("d").voter = false;

        assertThat(run(to("2.0"))).startsWith("Restarted 4 of 4 members. All are healthy, and b leads.");

        assertThat(fleet.steps).containsExactly("d", "b", "c", "a to b", "a");
        assertThat(said).contains("c runs 2.0 and has caught up (15 s)");
    }

    @Test
    void beginsAlthoughTheFirstAnswerTakesLongerThanItWaitsForHealth() throws Exception {
        fleet.nextAnswerMillis = 30_000;

        assertThat(run(ANY)).startsWith("Restarted 3 of 3");
    }

    @Test
    void beginsNothingWhileAMemberIsAway() {
        fleet.members.get("c").backAt = Long.MAX_VALUE;

        assertThatThrownBy(() -> run(ANY)).hasMessageContainingAll("Nothing was restarted", "c does not respond");
        assertThat(fleet.steps).isEmpty();
    }

    @Test
    void finishesAStalledUpgradeByRestartingTheMemberThatIsAwayFirst() throws Exception {
        fleet.members.get("b").backAt = Long.MAX_VALUE;
        RollingUpgrade upgrade = new RollingUpgrade(List.of("a", "b", "c"), fleet, to("2.0"), said::add);
        assertThatThrownBy(() -> upgrade.repair("c")).hasMessageContaining("c is ready");

        upgrade.repair("b");

        assertThat(upgrade.run()).startsWith("Restarted 3 of 3");
        assertThat(fleet.steps).containsExactly("b", "c", "a to b", "a");
    }

    @Test
    void keepsEveryMemberFromFinalizingUntilTheLastCommandHasEnded() throws Exception {
        fleet.program = unused -> {
            fleet.millis += TIMEOUT.toMillis();
            assertThat(fleet.members.values()).allMatch(member -> member.postponedUntil > fleet.millis);
        };

        assertThat(run(ANY)).contains("Restarted 3 of 3", "finalizes itself at 1970-01-01T00:00:00Z");
        assertThat(fleet.members.values()).allMatch(member -> member.postponedUntil <= fleet.millis);
    }

    @Test
    void restartsNoMemberWithAReleaseThatCannotOpenTheData() {
        fleet.finalized = true;

        assertThatThrownBy(() -> run(to("0.10.3"))).hasMessageContaining("the upgrade is finalized")
                .hasMessageNotContaining("previous version");
        assertThat(fleet.steps).isEmpty();
    }

    @Test
    void doesNotGoOnPastASkippedMemberThatIsStillUnwell() {
        Plan again = new Plan(null, Set.of("b"), TIMEOUT, SETTLE, false);
        fleet.members.get("b").crashes = true;
        assertThatThrownBy(() -> run(again)).hasMessageContainingAll("Nothing was restarted", "b has just started");

        fleet.members.get("b").crashes = false;
        fleet.members.get("b").lag = 2500;
        assertThatThrownBy(() -> run(again)).hasMessageContainingAll("Nothing was restarted", "b lacks");
        assertThat(fleet.steps).isEmpty();
    }

    @Test
    void stopsAtTheFirstMemberThatDoesNotComeBack() {
        fleet.program = member -> member.backAt = fleet.steps.size() == 2 ? Long.MAX_VALUE : member.backAt;

        assertThatThrownBy(() -> run(ANY)).hasMessageContainingAll("Stopped at c: after 70 s, c does not respond",
                "Done: b. Not touched: a.", "--skip=b.");
        assertThat(fleet.steps).containsExactly("b", "c");
    }

    @Test
    void stopsAtOneThatIsNotReady() {
        stopsWith(member -> member.ready = false, "b is not ready");
    }

    @Test
    void stopsAtOneThatStaysBehind() {
        stopsWith(member -> member.lag = 2500, "b lacks 2000 revisions");
    }

    @Test
    void stopsAtOneThatEndsSoonAfterEveryStart() {
        stopsWith(member -> member.crashes = true, "b has just started again");
    }

    @Test
    void stopsWhenTheCommandRestartsNothing() {
        stopsWith(member -> member.process--, "b is still the same process");
    }

    @Test
    void stopsWhenTheCommandInstallsNothing() {
        stopsWith(unused -> {}, "it runs 1.0, not 2.0");
    }

    @Test
    void stopsWhenAnotherMemberFailsMeanwhile() {
        stopsWith(unused -> fleet.members.get("c").backAt = Long.MAX_VALUE, "c does not respond");
    }

    private void stopsWith(Consumer<Member> program, String why) {
        fleet.program = program;

        assertThatThrownBy(() -> run(to("2.0"))).isInstanceOf(Refused.class).hasMessageContainingAll("Stopped at b",
                why);
        assertThat(fleet.steps).containsExactly("b");
    }

    @Test
    void waitsForAnotherMemberThatIsAwayForAWhile() throws Exception {
        fleet.program = unused -> fleet.members.get("a").backAt = fleet.millis + 30_000;

        assertThat(run(ANY)).startsWith("Restarted 3 of 3");
    }

    @Test
    void doesNotRestartALeaderThatNobodyRelieves() {
        fleet.clings = true;

        assertThatThrownBy(() -> run(ANY)).hasMessageContaining("it leads, and b does not take over: no answer");
        assertThat(fleet.steps).containsExactly("b", "c");
    }

    @Test
    void goesOnWhereItHasStopped() throws Exception {
        fleet.members.get("b").version = "2.0";

        run(new Plan("2.0", Set.of("c"), TIMEOUT, SETTLE, false));

        assertThat(fleet.steps).containsExactly("a to b", "a");
    }

    @Test
    void refusesToSkipWhoIsNoMember() {
        assertThatThrownBy(() -> run(new Plan(null, Set.of("x"), TIMEOUT, SETTLE, false)))
                .hasMessage("--skip=x is not a member: the members are [a, b, c].");
    }

    @Test
    void takesTheMajorityAwayOnlyWhenToldTo() throws Exception {
        fleet.members.keySet().retainAll(Set.of("a"));

        assertThatThrownBy(() -> run(ANY)).hasMessageContainingAll("with 1 voter,", "--outage");
        run(new Plan(null, Set.of(), TIMEOUT, SETTLE, true));

        assertThat(fleet.steps).containsExactly("a");
    }

    @Test
    void asksMembersOnTheirHostsAtThePortOfTheFirst() throws Exception {
        ClusterStatus cluster = cluster("b", "b.example.org:7401", "c", "[fd00::3]:7401", "d", "d.example.org:7401");

        assertThat(HttpFleet.addresses(cluster, URI.create("https://a:8443"), Map.of("d", URI.create("https://x:1"))))
                .isEqualTo(Map.of("a", URI.create("https://a:8443"), "b", URI.create("https://b.example.org:8443"), "c",
                        URI.create("https://[fd00::3]:8443"), "d", URI.create("https://x:1")));
    }

    @Test
    void includesAReadReplicaOnlyIfItIsNamed() throws Exception {
        URI asked = URI.create("http://a:7400");
        ClusterStatus cluster = new ClusterStatus("c", "a", "a", 1, 1, List.of(cluster().members().get(0),
                new ClusterStatus.Member("r", null, false, false, null, null, false, true, null, null)), null, null,
                null,
                null);

        assertThat(HttpFleet.addresses(cluster, asked, Map.of())).containsOnlyKeys("a");
        assertThat(HttpFleet.addresses(cluster, asked, Map.of("r", asked))).containsOnlyKeys("a", "r");
    }

    @Test
    void putsNothingIntoTheCommandThatAShellWouldRead() {
        URI asked = URI.create("http://a:7400");

        assertThatThrownBy(() -> HttpFleet.addresses(cluster("b;id", "b:7401"), asked, Map.of()))
                .isInstanceOf(Refused.class);
        assertThatThrownBy(() -> HttpFleet.addresses(cluster("b", "$(id):7401"), asked, Map.of()))
                .isInstanceOf(Refused.class);
        assertThatThrownBy(() -> HttpFleet.addresses(cluster(), asked, Map.of("x", asked)))
                .hasMessage("--members names 'x', which is not a member: the members are [a].");
    }

    /** As {@code a} tells it, with names and addresses of others. */
    private static ClusterStatus cluster(String... others) {
        List<ClusterStatus.Member> members = new ArrayList<>(
                List.of(new ClusterStatus.Member("a", "127.0.0.1:7401", true, true)));
        for (int i = 0; i < others.length; i += 2) {
            members.add(new ClusterStatus.Member(others[i], others[i + 1], true, true));
        }
        return new ClusterStatus("id", "a", "a", 1, 1, members, null, null, null, null);
    }
}
