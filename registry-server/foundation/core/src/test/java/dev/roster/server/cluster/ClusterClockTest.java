package dev.roster.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterClockTest {
    private static final Instant NOW = Instant.parse("2027-01-05T10:00:00Z");

    private final Map<String, ClusterClock> clocks = new TreeMap<>();
    private final Map<String, UnaryOperator<byte[]>> handlers = new HashMap<>();
    private final Set<String> down = new HashSet<>();
    private long nanos;

    @ParameterizedTest
    @ValueSource(strings = {"right", "ahead", "behind"})
    void allMembersUseTheMiddleClockAlsoAfterItsMemberIsLost(String leader) {
        start("right", 0);
        start("ahead", 600);
        start("behind", -600);

        compare(leader);
        assertThat(clocks.values()).extracting(ClusterClock::instant).containsOnly(NOW);
        assertThat(clocks.keySet()).map(clocks.get("ahead")::errorOf)
                .containsExactly(Optional.of(Duration.ofSeconds(600)), Optional.of(Duration.ofSeconds(-600)),
                        Optional.empty());

        down.add("right");
        compare("ahead");
        assertThat(clocks.values()).extracting(ClusterClock::instant).containsOnly(NOW);
    }

    @Test
    void aMemberWithoutAMajorityKeepsItsShift() {
        start("a", 0);
        start("b", 1);
        start("c", 600);
        compare("c");
        down.addAll(Set.of("a", "b"));
        compare("c");

        assertThat(clocks.values()).extracting(ClusterClock::instant).containsExactly(NOW, NOW.plusSeconds(1),
                NOW.plusSeconds(1));
    }

    private void start(String member, int secondsAhead) {
        clocks.put(member, new ClusterClock(() -> NOW.plusSeconds(secondsAhead), () -> nanos));
        clocks.get(member).open(peers(member));
    }

    private void compare(String leader) {
        nanos += Duration.ofMinutes(1).toNanos();
        List<ClusterMember> members = clocks.keySet().stream()
                .map(id -> new ClusterMember(id, null, true, !down.contains(id), null, null)).toList();
        clocks.forEach((id, clock) -> {
            if (!down.contains(id)) {
                clock.compare(peers(id), new ClusterState("c", id, leader, 1, 0, members, 8, true));
            }
        });
    }

    private Peers peers(String self) {
        return new Peers() {
            @Override
            public String self() {
                return self;
            }

            @Override
            public Set<String> others() {
                return Set.of();
            }

            @Override
            public void answer(String subject, UnaryOperator<byte[]> answer) {
                handlers.put(self, answer);
            }

            @Override
            public CompletableFuture<byte[]> ask(String member, String subject, byte[] question) {
                return CompletableFuture.completedFuture(handlers.get(member).apply(question));
            }
        };
    }
}
