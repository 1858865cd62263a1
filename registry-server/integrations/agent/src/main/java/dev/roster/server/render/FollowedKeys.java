package dev.roster.server.render;

import dev.roster.api.kv.KeyChange;
import dev.roster.api.kv.KeyEntry;
import dev.roster.client.KeyListener;
import dev.roster.client.KeyWatch;
import dev.roster.client.RosterRejectedException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A local copy of watched keys. Thread-safe. */
final class FollowedKeys implements KeyListener, AutoCloseable {
    private final Runnable onChange;
    private final SortedMap<String, KeyEntry> entries = new TreeMap<>();
    private final KeyWatch watch;
    private boolean told;
    private @Nullable RosterRejectedException refusal;

    FollowedKeys(Function<KeyListener, KeyWatch> watching, Runnable onChange) {
        this.onChange = onChange;
        this.watch = watching.apply(this);
    }

    /** Returns the keys in order; empty until the first snapshot arrives. */
    synchronized Optional<List<KeyEntry>> current() throws TemplateError {
        if (refusal != null && !watch.status().connected()) {
            throw new TemplateError("the server rejects the keys: " + refusal.getMessage());
        }
        return told ? Optional.of(List.copyOf(entries.values())) : Optional.empty();
    }

    @Override
    public void onSnapshot(long revision, List<KeyEntry> keys) {
        synchronized (this) {
            entries.clear();
            keys.forEach(entry -> entries.put(entry.key(), entry));
            told = true;
            refusal = null;
        }
        onChange.run();
    }

    @Override
    public void onChange(long revision, List<KeyChange> changes) {
        synchronized (this) {
            changes.forEach(change -> entries.compute(change.key(), (_, _) -> change.entry()));
            refusal = null;
        }
        onChange.run();
    }

    @Override
    public void onRefused(RosterRejectedException reason) {
        synchronized (this) {
            refusal = reason;
        }
        onChange.run();
    }

    @Override
    public void close() {
        watch.close();
    }
}
