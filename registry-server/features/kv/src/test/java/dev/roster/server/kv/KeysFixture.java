package dev.roster.server.kv;

import static dev.roster.server.store.Outcome.await;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.MovableClock;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Grant;
import dev.roster.server.security.Reauthorization;
import dev.roster.server.security.Rights;
import dev.roster.server.security.Role;
import dev.roster.server.security.SecretsRight;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.ForwardingStore;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyQuery;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.QueryKeys;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.state.LocalReplicator;
import dev.roster.server.store.state.ReplicatedStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** The feature on a store in memory. Everything runs on the thread of the test, which may hold commands back. */
@Timeout(30)
abstract class KeysFixture {

    static final NamespaceName SHOP = new NamespaceName("shop");
    static final Tree TREE = Tree.keys(SHOP);
    static final Tree OTHER = Tree.keys(new NamespaceName("shop-2"));
    static final Caller ADMIN = Callers.of(Role.ADMIN);
    static final Duration TTL = Duration.ofSeconds(10);
    static final int MOST_WATCHES = 1000;

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private boolean holding;

    final MovableClock clock = new MovableClock();
    final LocalReplicator replicator = new LocalReplicator(this::execute, clock);
    final List<Txn> logged = new ArrayList<>();
    final List<TxnResult> outcomes = new ArrayList<>();
    final List<String> audited = new ArrayList<>();
    final Store store = new ForwardingStore(new ReplicatedStore(replicator, this::execute)) {
        @Override
        public CompletableFuture<TxnResult> commit(Txn txn) {
            AuditContext.ofChange().ifPresent(act -> audited.add(act.action()));
            logged.add(txn);
            return super.commit(txn).whenComplete((result, _) -> outcomes.add(result));
        }
    };

    Executor scanning = Runnable::run;
    final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    final Scans scans = new Scans(task -> scanning.execute(task));
    final KeyQuota quota = new KeyQuota(store);
    final KeyLeases leases = new KeyLeases(store, quota, scans, new Random(1)::nextLong);
    final Keys keys = new Keys(store, leases, quota, scans);
    final KeyWatches watches = new KeyWatches(store, Reauthorization.open(), clock, MOST_WATCHES, meters);
    final KeyElections elections = new KeyElections(store, keys, leases, watches, this::execute);
    final KeyEdits edits = new KeyEdits(store, keys, leases);
    final KeyBrowser browser = new KeyBrowser(store, quota, scans);

    @BeforeEach
    void begin() {
        AuditContext.beginWithoutEntry();
    }

    @AfterEach
    void end() {
        AuditContext.end();
    }

    private void execute(Runnable task) {
        tasks.add(task);
        if (!holding) {
            release();
        }
    }

    /** Has commands and tasks wait. */
    void hold() {
        holding = true;
    }

    void release() {
        holding = true;
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
        holding = false;
    }

    void pass(Duration time) {
        clock.advance(time);
        await(replicator.tick());
    }

    static Caller granted(String... grants) {
        Rights rights = Rights.of(Role.NONE, Map.of(SHOP, Stream.of(grants).map(Grant::parse).toList()));
        return new Caller("team", rights, Caller.Means.TOKEN, "127.0.0.1", null, SecretsRight.NONE, 0);
    }

    static PutKey putting(String key, String value) {
        return new PutKey(Key.of(key), Value.of(value));
    }

    static PutKey putting(String key, LeaseId lease) {
        return new PutKey(Key.of(key), Value.EMPTY, lease);
    }

    static QueryKeys getting(String prefix) {
        return new QueryKeys(KeyQuery.of(KeyRange.prefix(prefix)));
    }

    TxnResult commit(Operation... operations) {
        return commit(ADMIN, operations);
    }

    TxnResult commit(Caller caller, Operation... operations) {
        return await(keys.commit(caller, TREE, Txn.of(operations)));
    }

    Revision put(String key, String value) {
        return commit(putting(key, value)).revision();
    }

    Revision delete(String key) {
        return commit(new DeleteKeys(Key.of(key))).revision();
    }

    /** Puts thousands of keys that begin with {@code k}. */
    void fill(int thousands, LeaseId lease) {
        for (int i = 0; i < thousands; i++) {
            await(store.commit(Txn.of(IntStream.range(i * 1000, (i + 1) * 1000)
                    .mapToObj(number -> new PutKey(TREE.stored(Key.of("k" + number)), Value.EMPTY, lease, false))
                    .toArray(Operation[]::new))));
        }
    }

    LeaseId grant(long id) {
        return await(leases.grant(ADMIN, TREE, new LeaseId(id), TTL)).id();
    }

    List<String> all() {
        return all(TREE, null);
    }

    List<String> all(Tree tree, @Nullable Revision at) {
        return await(keys.range(ADMIN, tree, KeyQuery.of(KeyRange.ALL), at, true)).keys().keys().stream()
                .map(KeysFixture::text).toList();
    }

    static String text(@Nullable KeyValue key) {
        return key == null ? "-" : key.key() + "=" + key.value().utf8();
    }

    static List<String> text(List<KeyWatch.Change> changes) {
        return changes.stream().flatMap(change -> change.events().stream())
                .map(event -> text(event.previous()) + " > " + text(event.current())).toList();
    }

    double openWatches() {
        return meters.get("roster.keys.watches").gauge().value();
    }
}
