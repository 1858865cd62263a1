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
 * Deletes the ephemeral znodes of sessions that have ended, spent containers, and znodes whose time is over. The leader does, but it does
 * no harm if several members do: each znode is judged again in the write that deletes it.
 */
public final class Reaper {

    /** Most znodes of one write, which then fits one command. A full store takes no larger one. */
    private static final int MAX_TOGETHER = 200;

    /** Most sessions that are cleared up side by side. */
    private static final int MAX_SESSIONS = 1000;

    private static final Logger log = LoggerFactory.getLogger(Reaper.class);

    private final Store store;
    private final Layout layout;
    private final ZnodeWriter writer;
    private final InstantSource clock;

    /** For the one thread that calls {@link #reapEphemerals}, as is the revision. */
    private final Set<Long> ended = new LinkedHashSet<>();
    private @Nullable Revision followed;

    Reaper(Store store, Layout layout, ZnodeWriter writer, InstantSource clock) {
        this.store = store;
        this.layout = layout;
        this.writer = writer;
        this.clock = clock;
    }

    /** Does a round if this member leads, and waits for it. The first looks at all ephemeral znodes, later ones at the history. */
    public void reapEphemerals(boolean leads) {
        Revision since = followed;
        followed = null;
        if (!leads) {
            ended.clear();
            return;
        }
        try {
            ReadView view = store.view();
            findEnded(view, since);
            followed = view.revision();
            List<Long> some = ended.stream().limit(MAX_SESSIONS).toList();
            some.stream().map(this::clearUpAfter).toList().forEach(Outcome::await);
            some.forEach(ended::remove);
        } catch (StoreException e) {
            log.debug("Ephemeral znodes are deleted in a later round", e);
        }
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

    /** Deletes the ephemeral znodes of a session whose end this replica shows. For any thread. */
    CompletableFuture<Void> clearUpAfter(long session) {
        KeyRange owned = layout.ephemeralsOf(session);
        List<String> paths = store.view().read(owned, MAX_TOGETHER).keys().stream()
                .map(one -> Layout.rest(owned, one.key())).toList();
        return paths.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : remove(paths, node -> node.birth().owner() == session).thenCompose(_ -> clearUpAfter(session));
    }

    /** Deletes spent containers and znodes whose time is over, and waits for that. */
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
