package dev.roster.server.store.raft.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.raft.engine.SimulatedCluster.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;

/**
 * Clients that write, compare and read at random members of a {@link SimulatedCluster}, and check that what they are told is
 * linearizable. Each write also creates a key of its own, which shows at the end whether it took place, and at which revision.
 */
final class SimulatedClients {

    private static final int CLIENTS = 4;
    private static final int KEYS = 4;

    /** At one member. A batch of them fits the small log files of the simulation. */
    private static final int MOST_WRITES_UNDER_WAY = 12;

    /** Makes snapshots larger than one piece. */
    private static final Value PADDING = Value.of("x".repeat(300));

    /** The command timeout, and the longest pause of a member on top. */
    private static final Duration HUNG = Duration.ofSeconds(30);

    private final SimulatedCluster cluster;
    private final ProgressChecks progress;
    private final Random random;
    private final int mostThinkMillis;
    private final Map<Long, Key> acknowledged = new HashMap<>();
    private final List<Key> rejected = new ArrayList<>();
    private long highestSeen;
    private int writes;
    private final List<Member> writingAt = new ArrayList<>();
    private boolean active = true;

    SimulatedClients(SimulatedCluster cluster, ProgressChecks progress) {
        this.cluster = cluster;
        this.progress = progress;
        this.random = cluster.loop.random();
        // Some seeds are quiet, so that a member that is cut off for a moment still has the whole log.
        this.mostThinkMillis = random.nextInt(4) == 0 ? 15_000 : 500;
        for (int i = 0; i < CLIENTS; i++) {
            think();
        }
    }

    /** An idle cluster has other defects than a busy one, where the next write repairs much. */
    void setActive(boolean active) {
        this.active = active;
    }

    int acknowledged() {
        return acknowledged.size();
    }

    private void think() {
        cluster.loop.after(Duration.ofMillis(random.nextInt(mostThinkMillis)), () -> {
            List<String> running = cluster.running();
            if (active && !running.isEmpty()) {
                Member member = cluster.member(running.get(random.nextInt(running.size())));
                if (random.nextInt(3) == 0) {
                    read(member);
                } else if (Collections.frequency(writingAt, member) < MOST_WRITES_UNDER_WAY) {
                    write(member);
                }
            }
            think();
        });
    }

    private void read(Member member) {
        long before = highestSeen;
        onOutcome(member, member.replicator().readBarrier(), (done, error) -> {
            if (error == null) {
                long revision = member.replicator().stateMachine().view().revision().value();
                assertThat(revision).as("the revision of a linearizable read at %s", member.process())
                        .isGreaterThanOrEqualTo(before);
                highestSeen = Math.max(highestSeen, revision);
            }
        });
    }

    private void write(Member member) {
        long before = highestSeen;
        Key own = Key.of("write/" + writes++);
        Key shared = Key.of("shared/" + random.nextInt(KEYS));
        Optional<KeyValue> found = member.replicator().stateMachine().view().find(shared);
        List<Compare> conditions = random.nextBoolean()
                ? List.of()
                : List.of(found.map(value -> Compare.modifiedAt(shared, value.modified()))
                        .orElseGet(() -> Compare.absent(shared)));
        Txn txn = Txn.when(conditions, new PutKey(shared, Value.of(own.toString())), new PutKey(own, PADDING));
        writingAt.add(member);
        onOutcome(member, member.replicator().propose(txn), (outcome, error) -> {
            writingAt.remove(member);
            if (outcome instanceof TxnResult result && result.succeeded()) {
                long revision = result.revision().value();
                assertThat(revision).as("the revision of %s", own).isGreaterThan(before);
                assertThat(acknowledged.put(revision, own)).as("another write at revision %d", revision).isNull();
                highestSeen = Math.max(highestSeen, revision);
            } else if (!(error instanceof OutcomeUnknownException)) {
                rejected.add(own);
            }
        });
    }

    /** Checks in an event of its own, since a future would swallow a failed assertion. */
    private <T> void onOutcome(Member member, CompletableFuture<T> call, BiConsumer<T, Throwable> check) {
        progress.expect(member, call);
        call.whenComplete((result, error) -> cluster.loop.after(Duration.ZERO, () -> {
            Throwable cause = error instanceof CompletionException ? error.getCause() : error;
            if (cause != null && !(cause instanceof StoreException)) {
                throw new AssertionError("a call at " + member.process() + " failed with " + cause, cause);
            }
            check.accept(result, cause);
        }));
        cluster.loop.after(HUNG, () -> {
            if (!call.isDone() && member.process().isAlive()) {
                throw new AssertionError("a call at " + member.process() + " has no outcome after " + HUNG);
            }
        });
    }

    /** Checks that a member has every acknowledged write at its revision, and none that was rejected. */
    void checkReplica(String name) {
        ReadView view = cluster.member(name).replicator().stateMachine().view();
        acknowledged.forEach((revision, key) -> assertThat(view.find(key).map(found -> found.modified().value()))
                .as("the revision of %s at %s", key, name).contains(revision));
        assertThat(rejected).as("rejected writes at %s", name).noneMatch(key -> view.find(key).isPresent());
    }
}
