package dev.roster.server.store.raft.engine;

import static dev.roster.server.store.raft.engine.SimulatedCluster.FOUNDERS;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.Key;
import dev.roster.server.store.Value;
import dev.roster.server.store.raft.MemberStatus;
import dev.roster.server.store.raft.MembershipChange;
import dev.roster.server.store.raft.disk.Divergence;
import dev.roster.server.store.raft.health.ComparisonMessages;
import dev.roster.server.store.raft.membership.DeadReplicas;
import dev.roster.server.store.raft.simulation.Simulated;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** Members whose data differs: a value has changed in memory, or a volume was restored from an older copy. */
@Simulated
class DivergenceTest {

    @Test
    void aChangedValueStopsThatMemberWhateverItsRole(@TempDir Path directory) {
        for (String role : List.of("follower", "leader", "replica")) {
            run(directory, cluster -> {
                cluster.agreeOnNewestVersion();
                cluster.start("r1");
                cluster.put("r1", "setting", "right");
                cluster.loop.run(ofSeconds(1));
                String wrong = switch (role) {
                    case "follower" -> cluster.followers().getFirst();
                    case "leader" -> cluster.leader();
                    default -> "r1";
                };

                change(cluster, wrong, "setting");

                cluster.await("the verdict", ofSeconds(10), () -> divergence(cluster, wrong).isPresent());
                assertThat(divergence(cluster, wrong).orElseThrow()).contains("differed from that of m");
                assertOnlyDiverged(cluster, wrong);
                cluster.loop.run(DeadReplicas.DROP_AFTER.plusSeconds(5));
                assertOnlyDiverged(cluster, wrong);
            });
        }
    }

    @Test
    void theLastKeyOfALargeStateIsComparedWhileLeadersChange(@TempDir Path directory) {
        run(directory, cluster -> {
            for (int i = 0; i < 500; i++) {
                cluster.put("m1", "large/" + i, "x".repeat(10_000));
            }
            cluster.put("m3", "zzz", "right");
            change(cluster, "m3", "zzz");

            long end = cluster.loop.nanoTime() + ofMinutes(1).toNanos();
            while (divergence(cluster, "m3").isEmpty() && cluster.loop.nanoTime() < end) {
                var _ = cluster
                        .ask(new MembershipChange.TransferLeadership(cluster.leader().equals("m1") ? "m2" : "m1"));
                cluster.loop.run(ofSeconds(7));
            }

            assertOnlyDiverged(cluster, "m3");
        });
    }

    @Test
    void withoutAnAgreeingMajorityAllAreAlertedAndNoneStops(@TempDir Path directory) {
        run(directory, cluster -> {
            List<String> followers = cluster.followers();
            cluster.kill(followers.getLast());
            String wrong = followers.getFirst();
            cluster.put(wrong, "setting", "right");
            change(cluster, wrong, "setting");

            cluster.loop.run(ofSeconds(30));

            for (String member : cluster.running()) {
                assertThat(cluster.member(member).replicator().disagreement().orElseThrow()).contains(" against ");
                assertThat(divergence(cluster, member)).isEmpty();
            }
            cluster.put(wrong, "setting", "written again");
            cluster.await("the end of the alert", () -> cluster.running().stream()
                    .allMatch(member -> cluster.member(member).replicator().disagreement().isEmpty()));
        });
    }

    @Test
    void membersThatDoNotCompareRaiseNoAlarm(@TempDir Path directory) {
        SimulatedCluster.run(directory, 1, cluster -> {
            cluster.network.removeHandler(cluster.followers().getFirst(), ComparisonMessages.COMPARE);
            cluster.loop.run(ofSeconds(20));
            cluster.network.removeHandler(cluster.followers().getLast(), ComparisonMessages.COMPARE);
            cluster.loop.run(ofSeconds(20));

            assertThat(cluster.loop.trace()).noneMatch(line -> line.contains("StateComparison"));
        });
    }

    @Test
    void theOnlyMemberWithTheNewestDataKeepsIt(@TempDir Path directory) {
        for (int seed = 1; seed <= 8; seed++) {
            boolean inASnapshot = seed % 2 == 0;
            run(directory, seed, cluster -> {
                String newest = cluster.leader();
                String restored = cluster.followers().getFirst();
                String away = cluster.followers().getLast();
                cluster.put(restored, "setting", "monday");
                cluster.loop.run(ofSeconds(1));
                Path copy = copyOf(cluster, restored);
                cluster.kill(away);
                cluster.put(newest, "setting", "tuesday");
                if (inASnapshot) {
                    cluster.compactLeadersLog();
                }
                cluster.loop.run(ofSeconds(2));
                long last = cluster.member(newest).raft().memberLog().lastIndex();
                writeBack(cluster, newest);
                cluster.kill(newest);
                restore(cluster, restored, copy);
                cluster.forgetHistory();
                cluster.start(restored);
                cluster.start(away);
                cluster.put(away, "later", "1");

                cluster.start(newest);

                cluster.await("the verdict", () -> divergence(cluster, newest).isPresent());
                assertThat(divergence(cluster, newest).orElseThrow()).contains("has another log entry");
                assertOnlyDiverged(cluster, newest);
                assertThat(cluster.member(newest).raft().memberLog().lastIndex()).isEqualTo(last);
                assertThat(cluster.get(away, "setting")).isEqualTo("monday");
            });
        }
    }

    @Test
    void aRestoredMajorityThatRepeatsAnElectionDoesNotReplaceNewerData(@TempDir Path directory) {
        run(directory, cluster -> {
            cluster.agreeOnNewestVersion();
            String newest = cluster.leader();
            List<String> restored = cluster.followers();
            cluster.put(newest, "setting", "monday");
            cluster.loop.run(ofSeconds(3));
            List<Path> copies = restored.stream().map(member -> copyOf(cluster, member)).toList();
            cluster.change(new MembershipChange.TransferLeadership(restored.getFirst()));
            cluster.put(newest, "setting", "tuesday");
            cluster.loop.run(ofSeconds(2));
            long last = cluster.member(newest).raft().memberLog().lastIndex();
            cluster.kill(newest);
            restore(cluster, restored.getFirst(), copies.getFirst());
            restore(cluster, restored.getLast(), copies.getLast());
            cluster.forgetHistory();
            restored.forEach(cluster::start);
            for (int i = 0; i < 20; i++) {
                cluster.put(restored.getFirst(), "later", "1");
            }
            cluster.compactLeadersLog();
            assertThat(cluster.member(cluster.leader()).raft().memberLog().firstIndex()).isGreaterThan(last + 1);

            cluster.start(newest);

            cluster.await("the verdict", () -> divergence(cluster, newest).isPresent());
            assertOnlyDiverged(cluster, newest);
            assertThat(cluster.member(newest).raft().snapshots().boundary().index()).isZero();
        });
    }

    @Test
    void aRestoredLeadersSnapshotDoesNotReplaceNewerData(@TempDir Path directory) {
        for (boolean pulled : List.of(false, true)) {
            run(directory, cluster -> {
                if (pulled) {
                    cluster.agreeOnNewestVersion();
                }
                String newest = cluster.leader();
                String restored = cluster.followers().getFirst();
                String away = cluster.followers().getLast();
                cluster.put(restored, "setting", "monday");
                cluster.loop.run(ofSeconds(1));
                Path copy = copyOf(cluster, restored);
                cluster.kill(away);
                for (int i = 0; i < 5; i++) {
                    cluster.put(newest, "setting", "tuesday");
                }
                // The restored members will use this term again.
                cluster.change(new MembershipChange.TransferLeadership(restored));
                cluster.loop.run(ofSeconds(2));
                long last = cluster.member(newest).raft().memberLog().lastIndex();
                cluster.kill(newest);
                restore(cluster, restored, copy);
                cluster.forgetHistory();
                cluster.start(restored);
                cluster.start(away);
                for (int i = 0; i < 20; i++) {
                    cluster.put(away, "later", "1");
                }
                cluster.compactLeadersLog();
                assertThat(cluster.member(cluster.leader()).raft().memberLog().firstIndex()).isGreaterThan(last + 1);

                cluster.start(newest);

                cluster.await("the verdict", () -> divergence(cluster, newest).isPresent());
                assertThat(divergence(cluster, newest).orElseThrow()).contains("has another log entry");
                assertOnlyDiverged(cluster, newest);
                assertThat(cluster.member(newest).raft().memberLog().lastIndex()).isEqualTo(last);
                assertThat(cluster.member(newest).raft().snapshots().boundary().index()).isZero();
            });
        }
    }

    @Test
    void aReturningMemberWithALaterTermDoesNotStopTheMajority(@TempDir Path directory) {
        for (int seed = 1; seed <= 5; seed++) {
            SimulatedCluster.run(directory, seed, cluster -> {
                cluster.allowDifferentStates();
                cluster.loop.run(ofSeconds(1));
                Path copy = copyOf(cluster, "m2");
                cluster.kill("m3");
                for (int i = 0; i < 4; i++) {
                    cluster.put("m1", "setting", "tuesday");
                    cluster.change(
                            new MembershipChange.TransferLeadership(cluster.leader().equals("m1") ? "m2" : "m1"));
                }
                cluster.put("m1", "setting", "tuesday");
                cluster.loop.run(ofSeconds(2));
                cluster.kill("m1");
                restore(cluster, "m2", copy);
                cluster.forgetHistory();
                cluster.start("m2");
                cluster.start("m3");
                cluster.put("m3", "later", "1");
                cluster.loop.run(ofSeconds(2));
                cluster.forgetHistory();

                cluster.start("m1");

                cluster.await("the verdict", ofMinutes(1), () -> divergence(cluster, "m1").isPresent());
                assertOnlyDiverged(cluster, "m1");
                assertThat(cluster.get("m2", "later")).isEqualTo("1");
            });
        }
    }

    @Test
    void aMemberRestoredAloneRecoversBeforeItVotes(@TempDir Path directory) {
        List<String> trace = SimulatedCluster.run(directory, 1, cluster -> {
            String restored = cluster.followers().getFirst();
            Path copy = copyOf(cluster, restored);
            cluster.put(restored, "setting", "tuesday");
            cluster.loop.run(ofSeconds(1));
            restore(cluster, restored, copy);

            cluster.start(restored);

            cluster.await("the recovery", () -> cluster.member(restored).raft().abstention().isOn());
            cluster.await("its end", () -> !cluster.member(restored).raft().abstention().isOn());
            assertThat(cluster.get(restored, "setting")).isEqualTo("tuesday");
        });

        assertThat(trace).anyMatch(line -> line.contains("restored from an older copy"));
    }

    @Test
    void readsTheMarkerOfFormat1(@TempDir Path directory) throws IOException {
        Path marker = Files.writeString(directory.resolve("diverged"), "format=1\nits data differed\n");
        assertThat(new Divergence(marker).cause()).isEqualTo("its data differed");
    }

    private static void run(Path directory, Consumer<SimulatedCluster> scenario) {
        run(directory, 1, scenario);
    }

    private static void run(Path directory, int seed, Consumer<SimulatedCluster> scenario) {
        SimulatedCluster.run(directory, seed, cluster -> {
            cluster.allowDifferentStates();
            scenario.accept(cluster);
        });
    }

    /** A kill is a power failure here, and the note of what is committed is not synced. */
    private static void writeBack(SimulatedCluster cluster, String member) {
        try (Stream<Path> files = Files.walk(cluster.raftDirectory(member).getParent())) {
            files.forEach(cluster.member(member).process().disk()::writeBack);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** It serves no client, also after a restart. The others work, and all report it. */
    private static void assertOnlyDiverged(SimulatedCluster cluster, String wrong) {
        cluster.loop.run(ofSeconds(1));
        assertThat(cluster.propose(wrong, "key", "mine")).isCompletedExceptionally();
        assertThat(cluster.member(wrong).replicator().readBarrier()).isCompletedExceptionally();
        assertThat(cluster.member(wrong).replicator().hasCaughtUp()).isFalse();
        long last = cluster.member(wrong).raft().memberLog().lastIndex();
        cluster.stop(wrong);
        cluster.start(wrong);
        FOUNDERS.stream().filter(member -> !member.equals(wrong)).forEach(member -> cluster.put(member, "key", member));
        cluster.loop.run(ofSeconds(10));

        assertThat(cluster.member(wrong).replicator().hasCaughtUp()).isFalse();
        assertThat(cluster.member(wrong).raft().memberLog().lastIndex()).isEqualTo(last);
        for (String member : cluster.running()) {
            assertThat(cluster.member(member).replicator().members()).as("as %s sees them", member)
                    .filteredOn(one -> Objects.nonNull(one.divergence()) && one.stalled()).extracting(MemberStatus::id)
                    .containsExactly(wrong);
        }
    }

    private static Optional<String> divergence(SimulatedCluster cluster, String member) {
        return cluster.member(member).replicator().divergence();
    }

    /** Changes one bit of a value in a member's memory. */
    private static void change(SimulatedCluster cluster, String member, String key) {
        Value value = cluster.member(member).replicator().stateMachine().view().find(Key.of(key)).orElseThrow().value();
        assertThat(new String(value.unsafePieces().getFirst(), StandardCharsets.UTF_8)).isEqualTo("right");
        value.unsafePieces().getFirst()[0] ^= 1;
    }

    private static Path copyOf(SimulatedCluster cluster, String member) {
        Path data = cluster.raftDirectory(member).getParent();
        Path copy = data.resolveSibling("copy-" + member);
        try {
            FileSystemUtils.copyRecursively(data, copy);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return copy;
    }

    private static void restore(SimulatedCluster cluster, String member, Path copy) {
        cluster.kill(member);
        cluster.erase(member);
        try {
            Files.move(copy, cluster.raftDirectory(member).getParent());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
