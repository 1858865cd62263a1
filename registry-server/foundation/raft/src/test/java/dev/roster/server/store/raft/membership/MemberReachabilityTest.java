package dev.roster.server.store.raft.membership;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.roster.server.store.raft.membership.MemberReachability.Entry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What a, one of three members, says of the others. Time is moved by hand, a second a look. */
class MemberReachabilityTest {

    private final Logger log = (Logger) LoggerFactory.getLogger(MemberReachability.class);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final Set<String> away = new HashSet<>();
    private final Set<String> discounted = new HashSet<>();
    private final Set<String> stalled = new HashSet<>();
    private List<String> members = List.of("a", "b", "c");
    private double lag = Double.NaN;
    private @Nullable String leader = "a";
    private long nanos = Long.MAX_VALUE - 1000;
    private final MemberReachability call = new MemberReachability("a", this::entries, () -> leader, () -> stalled,
            () -> nanos, meters);

    private List<Entry> entries() {
        return members.stream().map(member -> new Entry(member, true, false, !away.contains(member),
                !discounted.contains(member), member.equals("c") ? lag : Double.NaN)).toList();
    }

    private void pass(Duration time) {
        for (long second = 0; second < time.toSeconds(); second++) {
            nanos += MemberReachability.INTERVAL.toNanos();
            call.look();
        }
    }

    @BeforeEach
    void listen() {
        log.setLevel(Level.INFO);
        lines.start();
        log.addAppender(lines);
    }

    @AfterEach
    void cease() {
        log.detachAppender(lines);
        log.setLevel(null);
    }

    private List<String> said() {
        return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    private double gauge(String name) {
        return meters.get(name).gauge().value();
    }

    @Test
    void saysOnceThatAMemberIsAwayAndOnceThatItIsBack() {
        pass(Duration.ofSeconds(30));
        away.add("c");
        pass(Duration.ofMinutes(5));
        assertThat(gauge("roster.cluster.unreachable")).isEqualTo(1);
        away.clear();
        pass(Duration.ofMinutes(5));

        assertThat(gauge("roster.cluster.unreachable")).isZero();
        assertThat(said()).containsExactly(
                "a has not reached c for 4 s. Writes go on: 2 of 3 members",
                "a reaches c again, after 302 s. Writes go on: 3 of 3 members");
    }

    @Test
    void saysThatWritesAreRefusedWithoutAMajorityAndHowLongThereIsNoLeader() {
        pass(Duration.ofSeconds(30));
        away.addAll(List.of("b", "c"));
        pass(Duration.ofSeconds(5));
        leader = null;
        pass(Duration.ofSeconds(60));
        assertThat(gauge("roster.cluster.leaderless")).isEqualTo(60);
        leader = "b";
        away.remove("b");
        pass(Duration.ofSeconds(5));

        assertThat(gauge("roster.cluster.leaderless")).isZero();
        assertThat(said()).containsExactly(
                "a has not reached b for 4 s. Writes are rejected here: 1 of 3 members",
                "a has not reached c for 4 s. Writes are rejected here: 1 of 3 members",
                "a has known no leader for 4 s. Writes are rejected here, reads may be stale",
                "b leads, after a had known no leader for 61 s. Writes are accepted again",
                "a reaches b again, after 67 s. Writes go on: 2 of 3 members");
    }

    @Test
    void doesNotCountAMemberThatHasLostItsData() {
        pass(Duration.ofSeconds(30));
        discounted.add("b");
        away.add("c");
        pass(Duration.ofSeconds(10));

        assertThat(said())
                .containsExactly("a has not reached c for 4 s. Writes are rejected here: 1 of 3 members");
    }

    @Test
    void doesNotCountAStalledMemberThatItReaches() {
        pass(Duration.ofSeconds(30));
        away.add("c");
        pass(Duration.ofSeconds(10));
        stalled.add("c");
        pass(Duration.ofSeconds(10));
        away.clear();
        pass(Duration.ofMinutes(5));
        assertThat(meters.get("roster.cluster.stalled").tag("member", "b").gauge().value()).isZero();
        assertThat(meters.get("roster.cluster.stalled").tag("member", "c").gauge().value()).isOne();
        stalled.clear();
        pass(Duration.ofMinutes(5));

        assertThat(meters.get("roster.cluster.stalled").tag("member", "c").gauge().value()).isZero();
        assertThat(said()).containsExactly(
                "a has not reached c for 4 s. Writes go on: 2 of 3 members",
                "a reaches c again, after 22 s. Writes go on: 2 of 3 members",
                "c is stalled: a reaches it, but it stays behind the leader without progress. Writes go on: 2 of 3 members",
                "a no longer counts c as stalled. Writes go on: 3 of 3 members");
    }

    @Test
    void passesOverWhatLastsAMoment() {
        pass(Duration.ofSeconds(30));
        for (int i = 0; i < 10; i++) {
            away.add("b");
            leader = null;
            pass(Duration.ofSeconds(2));
            away.clear();
            leader = "b";
            pass(Duration.ofSeconds(4));
        }

        assertThat(said()).isEmpty();
    }

    @Test
    void saysOnceThatAMemberComesAndGoes() {
        pass(Duration.ofSeconds(30));
        for (int i = 0; i < 60; i++) {
            away.add("b");
            pass(Duration.ofSeconds(1));
            away.clear();
            pass(Duration.ofSeconds(1));
        }

        assertThat(said()).hasSize(1);
    }

    @Test
    void givesMembersTimeToStartAndForgetsThoseThatAreRemoved() {
        away.addAll(List.of("b", "c"));
        leader = null;
        pass(Duration.ofSeconds(19));
        assertThat(said()).isEmpty();
        away.remove("b");
        leader = "b";
        pass(Duration.ofSeconds(5));
        assertThat(said()).containsExactly("a has not reached c for 20 s. Writes go on: 2 of 3 members");

        members = Stream.of("a", "b").toList();
        pass(Duration.ofSeconds(1));
        assertThat(gauge("roster.cluster.unreachable")).isZero();
    }

    @Test
    void measuresWhatOthersLackWhileItLeads() {
        lag = 7;
        pass(Duration.ofSeconds(1));
        assertThat(meters.get("roster.cluster.lag").tag("member", "c").gauge().value()).isEqualTo(7);
        lag = 9;
        pass(Duration.ofSeconds(1));
        assertThat(meters.get("roster.cluster.lag").tag("member", "c").gauge().value()).isEqualTo(9);

        lag = Double.NaN;
        pass(Duration.ofSeconds(1));
        assertThat(meters.find("roster.cluster.lag").gauges()).isEmpty();
    }
}
