package dev.roster.server.protocol.etcd.v3.keys;

import dev.roster.etcd.Event;
import dev.roster.etcd.KeyValuePair;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.Revision;
import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Builds the message of an event once for all its watchers. Each response has its own header and watch id, and copies
 * the event's fields behind them. Weakly referenced and thread-safe.
 */
final class EventMessages {
    private static final int SLOTS = 1024;

    private final AtomicReferenceArray<@Nullable WeakReference<Built>> slots = new AtomicReferenceArray<>(SLOTS);

    private record Built(Revision revision, KeyEvent event, Event message) {}

    Event of(Revision revision, KeyEvent event) {
        int slot = Math.floorMod(2 * (revision.value() + event.key().hashCode()) + (event.previous() == null ? 0 : 1),
                SLOTS);
        WeakReference<Built> known = slots.get(slot);
        Built built = known == null ? null : known.get();
        if (built == null || !built.revision.equals(revision) || !built.event.equals(event)) {
            built = new Built(revision, event, message(revision, event));
            slots.set(slot, new WeakReference<>(built));
        }
        return built.message;
    }

    private static Event message(Revision revision, KeyEvent event) {
        Event.Builder message = Event.newBuilder();
        if (event.current() == null) {
            message.setType(Event.Type.DELETE)
                    .setKv(KeyValuePair.newBuilder().setKey(KeyMessages.bytes(event.key()))
                            .setModRevision(revision.value()));
        } else {
            message.setKv(KeyMessages.pair(event.current()));
        }
        if (event.previous() != null) {
            message.setPrevKv(KeyMessages.pair(event.previous()));
        }
        return message.build();
    }
}
