package dev.roster.server.registry.index;

import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegistryChanges;
import dev.roster.server.store.CorruptStateException;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads former states of instances from the store's history, which survives a restart but has no times. */
final class InstanceHistory {

    /** On a busy member the start of the history moves while it is read; each attempt skips more of it. */
    private static final long REVISIONS_SKIPPED = 1000;

    private InstanceHistory() {}

    /** Returns what was replaced or removed after a revision, newest first, as far as it is kept and fits a window. */
    static List<RegisteredInstance> superseded(Store store, KeyRange range, long after) {
        ReadView view = store.view();
        long from = after;
        for (int attempt = 0; from < view.revision().value(); attempt++) {
            try {
                return read(view, range, new Revision(from));
            } catch (RevisionCompactedException e) {
                from = e.oldest().value() + attempt * REVISIONS_SKIPPED;
            }
        }
        return List.of();
    }

    private static List<RegisteredInstance> read(ReadView view, KeyRange range, Revision after) {
        List<KeyValue> records = new ArrayList<>();
        view.changes(range, after, (_, events) -> {
            events.forEach(event -> Optional.ofNullable(event.previous()).ifPresent(records::add));
            return true;
        });
        List<RegisteredInstance> instances = new ArrayList<>();
        long bytes = 0;
        while (!records.isEmpty() && bytes < ChangeWindow.MAX_BYTES) {
            bytes += records.getLast().memoryBytes();
            try {
                Optional.ofNullable(RegistryChanges.read(records.removeLast())).ifPresent(instances::add);
            } catch (CorruptStateException e) {
                // The index left this record out, so no client has it.
            }
        }
        return instances;
    }
}
