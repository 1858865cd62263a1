package dev.roster.server.registry.check;

import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegistryChanges;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.store.ChangeCursor;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The instances that have checks or are flapping, as of the last call of {@link #follow}. It reads changes in
 * bulk, since a watch would wake a thread on every member for each registration. Not thread-safe.
 */
final class CheckedInstances implements AutoCloseable {
    private final Store store;
    private final Map<InstanceKey, RegisteredInstance> instances = new HashMap<>();
    private volatile @Nullable ChangeCursor cursor;

    CheckedInstances(Store store) {
        this.store = store;
    }

    /** Catches up with the local replica. */
    void follow() {
        ReadView view = store.view();
        ChangeCursor changes = cursor;
        if (changes == null || !readChanges(changes, view.revision().value())) {
            close();
            instances.clear();
            new RegistryView(view).forEachInstance(this::note);
            cursor = store.cursor(List.of(RegistryChanges.everything()), view.revision(), () -> {});
        }
    }

    /** Returns false if the changes have been compacted. */
    private boolean readChanges(ChangeCursor changes, long upTo) {
        try {
            boolean more = true;
            while (more) {
                more = changes.read(upTo, (_, events) -> {
                    events.forEach(this::changed);
                    return true;
                }) && changes.position().value() < upTo;
            }
            return true;
        } catch (RevisionCompactedException _) {
            return false;
        }
    }

    Collection<RegisteredInstance> all() {
        return instances.values();
    }

    @Override
    public void close() {
        ChangeCursor open = cursor;
        cursor = null;
        if (open != null) {
            open.close();
        }
    }

    private void note(RegisteredInstance instance) {
        if (instance.checks().isEmpty() && !instance.isFlapping()) {
            instances.remove(instance.key());
        } else {
            instances.put(instance.key(), instance);
        }
    }

    private void changed(KeyEvent event) {
        RegistryChanges.decodeInstance(event).ifPresent(change -> {
            RegisteredInstance instance = change.instance();
            if (instance == null) {
                instances.remove(change.key());
            } else {
                note(instance);
            }
        });
    }
}
