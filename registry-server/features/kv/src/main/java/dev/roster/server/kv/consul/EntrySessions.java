package dev.roster.server.kv.consul;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.kv.KeyLeases;
import dev.roster.server.kv.KeyLimits;
import dev.roster.server.kv.KeyQuota;
import dev.roster.server.kv.Scans;
import dev.roster.server.kv.Steps;
import dev.roster.server.kv.Tree;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.LeaseNotFoundException;
import dev.roster.server.store.Txn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * The Consul sessions of a namespace. One transaction ends a session, releases its locks and starts their lock delay,
 * so no member ever sees a key free too early. Thread-safe.
 */
public final class EntrySessions {

    /**
     * Limit (Consul): Lock delay.
     *
     * <p>A longer lock delay is cut to this, as in Consul.
     */
    private static final Duration MAX_LOCK_DELAY = Duration.ofMinutes(1);

    private static final int MAX_RENEWED_TOGETHER = 1000;

    private final Store store;
    private final Layout layout;
    private final KeyQuota quota;
    private final KeyLeases leases;
    private final Scans scans;
    private final LongSupplier random;

    /** Creates the service; {@code random} generates session ids. */
    public EntrySessions(Store store, NamespaceName namespace, KeyQuota quota, KeyLeases leases, Scans scans,
            LongSupplier random) {
        this.store = store;
        this.layout = new Layout(namespace);
        this.quota = quota;
        this.leases = leases;
        this.scans = scans;
        this.random = random;
    }

    /**
     * Creates a session, and returns its id.
     *
     * @param timeout after which it ends unless it is renewed; zero for never
     */
    public String create(Caller caller, Session.Terms terms, Duration timeout) {
        return create(caller, terms, timeout, Duration.ZERO);
    }

    /**
     * Creates a session that may depend on the agent of its node.
     *
     * @param agentTimeout after which it ends without a {@linkplain #reportAgent report}; zero for never
     */
    public String create(Caller caller, Session.Terms terms, Duration timeout, Duration agentTimeout) {
        layout.tree.requireSomewhere(caller, Tree.WRITE);
        quota.admitLease(layout.tree);
        String id = new UUID(random.getAsLong(), random.getAsLong()).toString();
        AuditContext.note("session " + id, "", "created");
        // If the session is rejected, this short lease expires by itself.
        LeaseId ofAgent = withLease(agentTimeout, CompletableFuture::completedFuture);
        withLease(timeout, lease -> {
            Operation session = Layout.put(layout.sessions.key(id), Session.encode(id, caller.name(), terms));
            Operation changed = Layout.mark(layout.sessionsChanged);
            return store.commit(ofAgent.isNone()
                    ? Txn.of(session, Layout.mark(layout.alive.key(id), lease), changed)
                    : Txn.of(session, new Operation.PutKey(layout.alive.key(id), Layout.WITH_AGENT, lease, false),
                            Layout.mark(layout.agentOf(terms.node()).key(id), ofAgent), changed));
        });
        return id;
    }

    /** Notes that a node's agent is alive, for its sessions that the caller may renew. Returns their number. */
    public int reportAgent(Caller caller, String node) {
        layout.tree.requireSomewhere(caller, Tree.WRITE);
        // An agent stops reporting at 0, so a lagging replica must not decide that.
        ReadView view = Outcome.await(store.linearizableView());
        Layout.Area area = layout.agentOf(node);
        List<LeaseId> usable = Outcome.await(scans.run(view, List.of(area.below("")), () -> {
            List<LeaseId> found = new ArrayList<>();
            view.scan(area.below(""), marker -> {
                find(view, area.nameOf(marker.key())).filter(session -> session.isUsableBy(caller, layout.tree))
                        .ifPresent(_ -> found.add(marker.lease()));
                return true;
            });
            return found;
        }));
        return usable.stream().gather(Gatherers.windowFixed(MAX_RENEWED_TOGETHER))
                .mapToInt(batch -> batch.size() - Outcome.await(store.keepAlive(batch)).size()).sum();
    }

    private <T> T withLease(Duration ttl, Function<LeaseId, CompletableFuture<T>> attach) {
        return Outcome.await(ttl.isPositive()
                ? leases.withLease(LeaseId.NONE, Collections.max(List.of(ttl, GrantLease.MIN_TTL)), attach)
                : attach.apply(LeaseId.NONE));
    }

    /** Renews a session. Empty if it has ended or expired. */
    public Optional<Session> renew(Caller caller, String id) {
        layout.tree.requireSomewhere(caller, Tree.WRITE);
        ReadView view = Outcome.await(store.linearizableView());
        Optional<Session> session = find(view, id);
        session.ifPresent(found -> found.requireUser(caller, layout.tree));
        return session.filter(_ -> leaseOf(view, id)
                .filter(lease -> lease.isNone() || Outcome.await(store.keepAlive(List.of(lease))).isEmpty())
                .isPresent());
    }

    /** Empty if the session is not alive; {@link LeaseId#NONE} if it has no timeout. */
    private Optional<LeaseId> leaseOf(ReadView view, String id) {
        return view.find(layout.alive.key(id)).map(KeyValue::lease);
    }

    /** Finds a session in this member's replica. */
    public IndexedRead<Session> find(Caller caller, String id) {
        layout.tree.requireSomewhere(caller, Tree.READ);
        ReadView view = store.view();
        Optional<Session> session = find(view, id);
        return session.isEmpty()
                ? amongAll(view, List.of())
                : new IndexedRead<>(List.of(session.get()), session.get().created(), store,
                        KeyRange.of(layout.sessions.key(id)), view.revision());
    }

    private Optional<Session> find(ReadView view, String id) {
        return Session.isId(id) ? view.find(layout.sessions.key(id)).map(Session::decode) : Optional.empty();
    }

    /** Lists the wanted sessions by id: the caller's own, or all if it may read all keys. */
    public IndexedRead<Session> list(Caller caller, Predicate<Session> wanted) {
        layout.tree.requireSomewhere(caller, Tree.READ);
        boolean seesAll = layout.tree.allows(caller, Tree.READ, KeyRange.ALL);
        ReadView view = store.view();
        KeyRange all = layout.sessions.below("");
        return Outcome.await(scans.run(view, List.of(all), () -> {
            List<KeyValue> stored = view.read(all, KeyLimits.MAX_ANSWER_KEYS + 1).keys();
            KeyLimits.checkAnswer(stored.size(), stored.stream().mapToLong(one -> one.value().size()).sum());
            return amongAll(view, stored.stream().map(Session::decode)
                    .filter(wanted.and(session -> seesAll || session.owner().equals(caller.name()))).toList());
        }));
    }

    private IndexedRead<Session> amongAll(ReadView view, List<Session> found) {
        return new IndexedRead<>(found, Layout.modified(view, layout.sessionsChanged), store,
                KeyRange.of(layout.sessionsChanged), view.revision());
    }

    /** Ends a session, if it exists. The caller must be allowed to write all keys that it holds. */
    public void destroy(Caller caller, String id) {
        Tree tree = layout.tree;
        tree.requireSomewhere(caller, Tree.WRITE);
        end(id, (session, held) -> {
            session.requireUser(caller, tree);
            // The error names no key, since the caller may not be allowed to see it.
            if (!held.stream().allMatch(key -> tree.allows(caller, Tree.WRITE, KeyRange.of(Key.of(key))))) {
                tree.require(caller, Tree.WRITE, KeyRange.ALL);
            }
        });
    }

    /**
     * Ends a session and returns whether it still existed.
     *
     * @param guard receives the session and its keys, and may throw to prevent this
     */
    boolean end(String id, BiConsumer<Session, List<String>> guard) {
        return OptimisticChange.<Boolean>byThePresent(store, view -> {
            Optional<Session> session = find(view, id);
            if (session.isEmpty()) {
                return Optional.of(false);
            }
            List<String> held = layout.heldBy(view, id);
            guard.accept(session.get(), held);
            return tryToEnd(view, session.get(), held) ? Optional.of(true) : Optional.empty();
        }).orElseThrow(Steps::busy);
    }

    private boolean tryToEnd(ReadView view, Session session, List<String> held) {
        Duration delay = held.isEmpty()
                ? Duration.ZERO
                : Collections.min(List.of(session.terms().lockDelay(), MAX_LOCK_DELAY));
        LeaseId own = leaseOf(view, session.id()).orElse(LeaseId.NONE);
        LeaseId delaying = withLease(delay, CompletableFuture::completedFuture);
        boolean ended;
        try {
            ended = Outcome.await(store.commit(ending(view, session, held, delaying))).succeeded();
        } catch (LeaseNotFoundException e) {
            // The commit took longer than the delay.
            return false;
        }
        if (ended && !delaying.isNone()) {
            // The delay is to count from now, and not from when its lease was granted.
            var _ = store.keepAlive(List.of(delaying));
        }
        if (ended) {
            view.find(layout.agentOf(session.terms().node()).key(session.id())).map(KeyValue::lease)
                    .ifPresent(leases::discard);
        }
        LeaseId unused = ended ? own : delaying;
        if (!unused.isNone()) {
            leases.discard(unused);
        }
        return ended;
    }

    /** Values are neither compared nor sent, so large or busy ones cannot keep a session from ending. */
    private Txn ending(ReadView view, Session session, List<String> held, LeaseId delaying) {
        String id = session.id();
        List<Compare> compares = new ArrayList<>(
                List.of(Compare.exists(layout.sessions.key(id)), Layout.unchanged(view, layout.held.key(id))));
        List<Operation> operations = new ArrayList<>(List.of(Layout.mark(layout.sessionsChanged)));
        Stream.of(layout.sessions, layout.alive, layout.held)
                .forEach(area -> operations.add(Layout.delete(area.key(id))));
        for (String key : held) {
            compares.add(Layout.unchanged(view, layout.attributes.key(key)));
            operations.addAll(
                    session.terms().behavior() == Session.Behavior.DELETE ? layout.deletion(key) : release(view, key));
            if (!delaying.isNone()) {
                operations.add(Layout.mark(layout.delays.key(key), delaying));
            }
        }
        return new Txn(compares, operations, List.of());
    }

    private List<Operation> release(ReadView view, String key) {
        return List.of(new UpdateKey(layout.values.key(key), null, null, false),
                Layout.put(layout.attributes.key(key), layout.attributesOf(view, key).released().encode()));
    }

    Layout layout() {
        return layout;
    }
}
