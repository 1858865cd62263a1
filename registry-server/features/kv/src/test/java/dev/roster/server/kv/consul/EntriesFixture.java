package dev.roster.server.kv.consul;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.MovableClock;
import dev.roster.server.kv.KeyLeases;
import dev.roster.server.kv.KeyQuota;
import dev.roster.server.kv.Scans;
import dev.roster.server.kv.consul.Session.Behavior;
import dev.roster.server.kv.consul.Step.Verb;
import dev.roster.server.kv.consul.TransactionResult.Reason;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Grant;
import dev.roster.server.security.Rights;
import dev.roster.server.security.Role;
import dev.roster.server.security.SecretsRight;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.ForwardingStore;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.state.LocalReplicator;
import dev.roster.server.store.state.ReplicatedStore;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** The feature on a store in memory, on the test's thread. A test may let others come between a read and its commit. */
@Timeout(60)
abstract class EntriesFixture {

    static final NamespaceName SHOP = new NamespaceName("shop");
    static final Caller ADMIN = Callers.of(Role.ADMIN);
    static final Duration TIMEOUT = Duration.ofSeconds(20);
    static final Duration DELAY = Duration.ofSeconds(15);

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final MovableClock clock = new MovableClock();
    private final LocalReplicator replicator = new LocalReplicator(Runnable::run, clock);
    private final Random ids = new Random(1);
    private final Scans scans = new Scans(Runnable::run);
    private Runnable between = () -> {};

    /** What this member shows while it is behind. */
    @Nullable
    ReadView behind;
    int failedCommits;

    final Store store = new ForwardingStore(new ReplicatedStore(replicator, tasks::add)) {
        @Override
        public CompletableFuture<TxnResult> commit(Txn txn) {
            Runnable other = between;
            between = () -> {};
            other.run();
            return super.commit(txn).thenApply(result -> {
                failedCommits += result.succeeded() ? 0 : 1;
                return result;
            });
        }

        @Override
        public ReadView view() {
            return behind == null ? super.view() : behind;
        }
    };
    final KeyQuota quota = new KeyQuota(store);
    final Entries entries = new Entries(store, SHOP, scans);
    final EntryEdits edits = new EntryEdits(store, SHOP, quota);
    final EntryTransactions transactions = new EntryTransactions(store, SHOP, quota, scans);
    final EntrySessions sessions = new EntrySessions(store, SHOP, quota,
            new KeyLeases(store, quota, scans, ids::nextLong), scans, ids::nextLong);

    @BeforeEach
    void begin() {
        AuditContext.beginWithoutEntry();
    }

    @AfterEach
    void end() {
        AuditContext.end();
    }

    void beforeNextCommit(Runnable other) {
        between = other;
    }

    void settle() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    void pass(Duration time) {
        clock.advance(time);
        Outcome.await(replicator.tick());
    }

    static Caller granted(String name, String... grants) {
        Rights rights = Rights.of(Role.NONE, Map.of(SHOP, Stream.of(grants).map(Grant::parse).toList()));
        return new Caller(name, rights, Caller.Means.TOKEN, "127.0.0.1", null, SecretsRight.NONE, 0);
    }

    static Step step(Verb verb, String key) {
        return step(verb, key, "");
    }

    static Step step(Verb verb, String key, String session) {
        return new Step(verb, key, Value.EMPTY, 0, 0, session);
    }

    static Step set(String key, String value) {
        return new Step(Verb.SET, key, Value.of(value), 0, 0, "");
    }

    TransactionResult commit(Step... steps) {
        return commit(ADMIN, steps);
    }

    TransactionResult commit(Caller caller, Step... steps) {
        return transactions.commit(caller, List.of(steps), false);
    }

    /** Returns what is in the way. */
    List<Reason> lock(String key, String session) {
        return commit(step(Verb.LOCK, key, session)).failures().stream().map(TransactionResult.Failure::reason)
                .toList();
    }

    static Session.Terms terms(Behavior behavior, Duration delay, String... checks) {
        return new Session.Terms("job", "node", behavior, delay, "10s", List.of(checks), List.of());
    }

    /** Creates one without a timeout. */
    String session() {
        return sessions.create(ADMIN, terms(Behavior.RELEASE, DELAY), Duration.ZERO);
    }

    Entry.Attributes attributes(String key) {
        return entries.find(ADMIN, key).found().getFirst().attributes();
    }

    List<String> all() {
        return entries.list(ADMIN, "").found().stream().map(entry -> entry.key() + "=" + entry.value().utf8()).toList();
    }

    long index(String prefix) {
        return entries.list(ADMIN, prefix).index();
    }
}
