package dev.roster.server.kv.etcd2;

import dev.roster.server.store.Key;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.Watch;
import dev.roster.server.store.Watch.WatchListener;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes expired nodes while this member is the leader. Expiry times are stored with the nodes; the leader keeps them
 * sorted in memory, loaded on takeover and updated by a watch. That may lag, so each removal names the expiry time it
 * expects and fails on a renewed node.
 *
 * <p>Nodes cannot be renewed without a leader, so a new leader gives each node its TTL once more, up to
 * {@link #MAX_GRACE}.
 */
final class NodeExpiry implements AutoCloseable {

    /** Enough for clients that renew by heartbeat; a node with a TTL of a day must not get another day. */
    static final Duration MAX_GRACE = Duration.ofMinutes(1);

    /** Maximum number of removals per round; client changes queue behind them. */
    private static final int MAX_AT_ONCE = 1024;

    private static final Logger LOG = LoggerFactory.getLogger(NodeExpiry.class);

    private final Store store;
    private final NodeKeys keys;
    private final TreeWriter writer;
    private final InstantSource clock;
    private final LongAdder expired = new LongAdder();
    private volatile @Nullable Lead lead;

    private record Lead(long term, Deadlines deadlines, Watch watch) {}

    /** A node with the stored expiry time {@code stored}, to be removed at {@code due}. */
    private record Deadline(Key entry, Instant stored, Instant due) {}

    NodeExpiry(Store store, NodeKeys keys, TreeWriter writer, InstantSource clock) {
        this.store = store;
        this.keys = keys;
        this.writer = writer;
        this.clock = clock;
    }

    /** See {@link NodeTree#expire}. */
    void round(long term) {
        Lead present = lead;
        if (present != null && (present.term() != term || present.deadlines().outdated)) {
            close();
            present = null;
        }
        if (store.view().find(keys.head()).isEmpty()) {
            return;
        }
        try {
            if (present == null) {
                present = takeOver(term);
                lead = present;
            }
            present.deadlines().due(clock.instant()).stream()
                    .map(due -> writer.submit(new NodeChange.ExpireNode(keys.pathOf(due.entry()), due.stored()),
                            NodeAccess.ALL))
                    .toList().forEach(this::awaitRemoval);
        } catch (StoreException e) {
            LOG.debug("Nodes that are due stay until the next round: {}", e.getMessage());
        }
    }

    long expired() {
        return expired.sum();
    }

    private Lead takeOver(long term) {
        ReadView view = Outcome.await(store.linearizableView());
        KeyRange entries = keys.descendants(NodePath.ROOT);
        Deadlines deadlines = new Deadlines();
        Instant now = clock.instant();
        view.read(entries, Integer.MAX_VALUE).keys().forEach(entry -> deadlines.note(entry.key(), entry, now));
        return new Lead(term, deadlines, store.watch(List.of(entries), view.revision(), deadlines));
    }

    private void awaitRemoval(CompletableFuture<NodeEvent> removal) {
        try {
            Outcome.await(removal);
            expired.increment();
        } catch (NodeException e) {
            LOG.trace("A node was renewed or deleted before it could expire: {}", e.reason());
        }
    }

    @Override
    public void close() {
        Lead ended = lead;
        lead = null;
        if (ended != null) {
            ended.watch().close();
        }
    }

    private final class Deadlines implements WatchListener {

        private final Map<Key, Deadline> byEntry = new HashMap<>();
        private final NavigableSet<Deadline> inOrder = new TreeSet<>(
                Comparator.comparing(Deadline::due).thenComparing(Deadline::entry));
        private volatile boolean outdated;

        synchronized void note(Key key, @Nullable KeyValue entry, Instant graceFrom) {
            Deadline before = byEntry.remove(key);
            if (before != null) {
                inOrder.remove(before);
            }
            Node.Expiry expiry = entry == null ? null : NodeRecords.entry(keys.pathOf(key), entry.value()).expiry();
            if (expiry != null) {
                Instant graceEnd = graceFrom.plus(expiry.ttl().compareTo(MAX_GRACE) < 0 ? expiry.ttl() : MAX_GRACE);
                Deadline deadline = new Deadline(key, expiry.at(),
                        graceEnd.isAfter(expiry.at()) ? graceEnd : expiry.at());
                byEntry.put(key, deadline);
                inOrder.add(deadline);
            }
        }

        synchronized List<Deadline> due(Instant now) {
            return inOrder.stream().limit(MAX_AT_ONCE).takeWhile(deadline -> !deadline.due().isAfter(now)).toList();
        }

        @Override
        public void onEvents(Revision revision, List<KeyEvent> events) {
            events.forEach(event -> note(event.key(), event.current(), Instant.MIN));
        }

        @Override
        public void onCompacted(Revision oldest) {
            outdated = true;
        }
    }
}
