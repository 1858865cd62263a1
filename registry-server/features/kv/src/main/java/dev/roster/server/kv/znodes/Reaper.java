package dev.roster.server.kv.znodes;

import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the ephemeral znodes of ended sessions, emptied containers and expired TTL znodes. Runs on the leader, though
 * several reapers do no harm: each znode is re-checked in the write that deletes it.
 */
public final class Reaper {

    /** Maximum number of znodes per write, so that it fits one command. A full store accepts no larger write. */
    private static final int MAX_TOGETHER = 200;

    /** Maximum number of sessions cleaned up concurrently. */
    private static final int MAX_SESSIONS = 1000;

    private static final Logger log = LoggerFactory.getLogger(Reaper.class);

    private final Store store;
    private final Layout layout;
    private final ZnodeWriter writer;
    private final InstantSource clock;

    /** Confined to the thread that calls {@link #reapEphemerals}, as is the revision. */
    private final Set<Long> ended = new LinkedHashSet<>();
    private @Nullable Revision followed;

    Reaper(Store store, Layout layout, ZnodeWriter writer, InstantSource clock) {
        this.store = store;
        this.layout = layout;
        this.writer = writer;
        this.clock = clock;
    }

    /** For the leader. The first round looks at all ephemeral znodes, later ones at the history. */
    public void reapEphemerals() {
        Revision since = followed;
        followed = null;
        ReadView view = store.view();
        findEnded(view, since);
        followed = view.revision();
        List<Long> some = ended.stream().limit(MAX_SESSIONS).toList();
        some.stream().map(this::clearUpAfter).toList().forEach(Outcome::await);
        some.forEach(ended::remove);
    }

    /** Drops what was learned as the leader; the next round reads everything again. */
    public void reset() {
        followed = null;
        ended.clear();
    }

    private void findEnded(ReadView view, @Nullable Revision since) {
        if (since == null) {
            view.scan(layout.ephemerals, stored -> {
                noteIfEnded(view, Layout.sessionIn(layout.ephemerals, stored.key()));
                return true;
            });
        } else {
            view.changes(layout.sessions, since, (_, events) -> {
                events.forEach(event -> noteIfEnded(view, Layout.sessionIn(layout.sessions, event.key())));
                return true;
            });
        }
    }

    private void noteIfEnded(ReadView view, long session) {
        if (view.find(layout.session(session)).isEmpty()) {
            ended.add(session);
        }
    }

    /** Deletes the ephemeral znodes of a session that has ended in the local replica. Thread-safe. */
    CompletableFuture<Void> clearUpAfter(long session) {
        KeyRange owned = layout.ephemeralsOf(session);
        List<String> paths = store.view().read(owned, MAX_TOGETHER).keys().stream()
                .map(one -> Layout.rest(owned, one.key())).toList();
        return paths.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : remove(paths, node -> node.birth().owner() == session).thenCompose(_ -> clearUpAfter(session));
    }

    /** Deletes emptied containers and expired TTL znodes, and waits for that. */
    public void reapIdle() {
        long now = clock.millis();
        try {
            List<KeyValue> page = store.view().read(layout.idle, MAX_TOGETHER).keys();
            while (!page.isEmpty()) {
                page.stream().map(one -> Layout.rest(layout.idle, one.key()))
                        .filter(path -> layout.find(store.view(), path).filter(node -> node.isSpent(now)).isPresent())
                        .map(path -> remove(List.of(path), node -> node.isSpent(now))).toList().forEach(Outcome::await);
                page = store.view().read(layout.idle.after(page.getLast().key()), MAX_TOGETHER).keys();
            }
        } catch (StoreException e) {
            log.debug("Idle znodes are deleted in a later round", e);
        }
    }

    private CompletableFuture<Written> remove(List<String> paths, Predicate<Znode> doomed) {
        return writer.submit(null, draft -> {
            for (String path : paths) {
                if (!draft.isWriteFull()) {
                    draft.find(path).filter(doomed).ifPresent(node -> draft.remove(path, node));
                }
            }
            return List.of();
        });
    }
}
