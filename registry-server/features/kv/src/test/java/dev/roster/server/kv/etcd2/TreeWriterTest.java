package dev.roster.server.kv.etcd2;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.fixture.LocalStore;
import dev.roster.server.kv.etcd2.NodeException.Reason;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.audit.AuditWriter;
import dev.roster.server.security.audit.AuditedStore;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.ForwardingStore;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import dev.roster.server.store.StoreException.StateFullException;
import dev.roster.server.store.StoreException.StoreOverloadedException;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TreeWriterTest extends NodesFixture {

    @Test
    void batchesDecideAsSingleChangesDo() {
        long seed = Long.getLong("seed", System.nanoTime());
        Random random = new Random(seed);
        NodeTree batching = member(store, this::later);
        try (LocalStore other = new LocalStore()) {
            NodeTree single = member(other.store, Runnable::run);
            List<NodeChange> changes = Stream.generate(() -> anyChange(random)).limit(3000).toList();

            var batched = changes.stream().map(change -> outcome(batching, change)).toList();
            settle();

            assertThat(batched.stream().map(CompletableFuture::resultNow).toList()).as("-Dseed=%d", seed)
                    .isEqualTo(changes.stream().map(change -> outcome(single, change).resultNow()).toList());
            assertThat(contents(store)).as("-Dseed=%d", seed).isEqualTo(contents(other.store));
            assertThat(store.view().revision().value()).isLessThan(other.revision());
        }
    }

    @Test
    void membersThatWriteAtOnceUseEachIndexOnce() {
        try (LocalStore shared = new LocalStore();
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<NodeTree> members = Stream.generate(() -> member(shared.store, threads)).limit(3).toList();

            var results = IntStream.range(0, 3000)
                    .mapToObj(i -> members.get(i % 3).change(ADMIN, new NodeChange.AppendNode(NodePath.ROOT, file(""))))
                    .toList();

            assertThat(results.stream().map(result -> result.join().index()).sorted().toList())
                    .isEqualTo(LongStream.rangeClosed(1, 3000).boxed().toList());
            assertThat(shared.store.view().count(TREE.range())).isEqualTo(3000);
            assertThat(shared.store.view().count(KEYS.line())).isZero();
        }
    }

    @Test
    void decidesAnewWhenAnotherMemberWasFirst() {
        make(set("/lock", "free"));
        NodeTree slow = interruptedOnce(() -> make(swap("/lock", "free", "theirs")), Runnable::run);

        assertRefused(() -> Outcome.await(slow.change(ADMIN, swap("/lock", "free", "mine"))), Reason.COMPARE_FAILED,
                "[free != theirs]");
        assertThat(store.view().count(KEYS.line())).isZero();
    }

    @Test
    void refusesNothingByAReplicaThatIsBehind() {
        NodeTree behind = interruptedOnce(() -> make(set("/a", "1")), Runnable::run);

        assertThat(Outcome.await(behind.change(ADMIN, swap("/a", "1", "2"))).index()).isEqualTo(2);
    }

    @Test
    void waitsInLineAndPassesAMemberThatHasDiedThere() {
        Outcome.await(store.commit(Txn.of(new PutKey(KEYS.line().from().concat(Key.of("dead")), Value.EMPTY))));

        make(set("/a", "1"));

        assertThat(
                LongStream.rangeClosed(1, 4).map(revision -> store.viewAt(new Revision(revision)).count(KEYS.line())))
                .containsExactly(1L, 2L, 1L, 0L);
        assertThat(shown()).containsExactly("/a=1");
    }

    @Test
    void neverRepeatsAChangeWhoseOutcomeIsUnknown() {
        NodeTree member = interruptedOnce(() -> {
            throw new OutcomeUnknownException("no answer");
        }, this::later);

        var results = IntStream.range(0, 200).mapToObj(_ -> member.change(ADMIN, set("/a", "1"))).toList();
        settle();
        var next = member.change(ADMIN, set("/b", "1"));
        settle();

        assertThat(results.getFirst().exceptionNow()).isInstanceOf(OutcomeUnknownException.class);
        assertThat(results.getLast().exceptionNow()).as("never proposed").isInstanceOf(StoreUnavailableException.class);
        assertThat(next.resultNow().index()).isEqualTo(1);
    }

    @Test
    void writesNothingInTheNameOfAnAuditedChangeThatLosesItsRace() {
        make(set("/a", "1"));
        NodeTree slow = interruptedOnce(() -> AuditContext.outside(() -> make(delete("/a"))), Runnable::run);
        AuditContext.Act act = AuditContext.begin(ADMIN, "key.delete-range", Map.of(), null);

        assertRefused(() -> Outcome.await(slow.change(ADMIN, delete("/a"))), Reason.NOT_FOUND, "/a");
        assertThat(act.isStored()).isFalse();

        Outcome.await(slow.change(ADMIN, set("/a", "2")));
        assertThat(act.isStored()).isTrue();
    }

    @Test
    void deletesBehindAWriteThatAFullStoreRefuses() {
        make(set("/d/a", "1"));
        NodeTree member = interruptedOnce(() -> {
            throw new StateFullException(1, Duration.ZERO);
        }, this::later);

        var refused = member.change(ADMIN, set("/b", "1"));
        var deleted = member.change(ADMIN, delete("/d"));
        settle();

        assertThat(refused.exceptionNow()).isInstanceOf(StateFullException.class);
        assertThat(deleted).isCompleted();
    }

    @Test
    void oneChangeThatAFullStoreRefusesDoesNotFailItsBatch() {
        NodeTree member = interruptedOnce(() -> {
            throw new StateFullException(1, Duration.ZERO);
        }, this::later);

        var first = member.change(ADMIN, set("/a", "1"));
        var second = member.change(ADMIN, set("/b", "1"));
        settle();

        assertThat(List.of(first, second)).allMatch(result -> result.resultNow() != null);
    }

    @Test
    void boundsWhatWaitsInNumberAndSize() {
        assertThat(takenUntilOverloaded(set("/a", ""))).isEqualTo(TreeWriter.MAX_WAITING);
        assertThat(takenUntilOverloaded(set("/a", "x".repeat(NodeChange.Content.MAX_VALUE_BYTES)))).isEqualTo(32);
    }

    @Test
    void partsBatchesThatNoTransactionCouldHold() {
        NodeTree batching = member(store, this::later);

        var results = IntStream.range(0, 20)
                .mapToObj(i -> batching.change(ADMIN, set(("/" + i).repeat(NodePath.MAX_DEPTH), ""))).toList();
        settle();

        assertThat(results).allSatisfy(result -> assertThat(result).isCompleted());
    }

    private long takenUntilOverloaded(NodeChange change) {
        NodeTree stuck = member(store, _ -> {});
        long taken = Stream.generate(() -> stuck.change(ADMIN, change)).takeWhile(result -> !result.isDone()).count();
        assertThat(stuck.change(ADMIN, change).exceptionNow()).isInstanceOf(StoreOverloadedException.class);
        return taken;
    }

    /** Returns a member to which something happens between its first decision and the commit. */
    private NodeTree interruptedOnce(Runnable interruption, Executor executor) {
        AtomicBoolean happened = new AtomicBoolean();
        return member(new ForwardingStore(
                new AuditedStore(store, new AuditWriter("a", clock, new SecureRandom()))) {
            @Override
            public CompletableFuture<TxnResult> commit(Txn txn) {
                if (!happened.getAndSet(true)) {
                    interruption.run();
                }
                return super.commit(txn);
            }
        }, executor);
    }

    private static NodeChange anyChange(Random random) {
        String path = random.ints(random.nextInt(1, 4), 0, 3).mapToObj(name -> "/" + name)
                .collect(Collectors.joining());
        String value = "v" + random.nextInt(2);
        return switch (random.nextInt(9)) {
            case 0 -> delete(path);
            case 1 -> new NodeChange.DeleteNode(new NodePath(path), true, false, NodeChange.Condition.NONE);
            case 2 -> new NodeChange.SetNode(new NodePath(path), new NodeChange.Content("", true, null, false));
            case 3 -> new NodeChange.AppendNode(new NodePath(path), file(value));
            case 4 -> swap(path, "v0", value);
            case 5 -> refresh(path, 5);
            default -> set(path, value);
        };
    }

    private static CompletableFuture<String> outcome(NodeTree member, NodeChange change) {
        return member.change(ADMIN, change).handle((event, failure) -> failure instanceof NodeException refusal
                ? refusal.reason() + " " + refusal.subject() + " " + refusal.index()
                : event.toString());
    }

    private static Map<Key, Value> contents(Store of) {
        return of.view().read(KeyRange.ALL, Integer.MAX_VALUE).keys().stream()
                .collect(Collectors.toMap(KeyValue::key, KeyValue::value));
    }
}
