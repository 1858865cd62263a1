package dev.roster.server.config.gray;

import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Release;
import dev.roster.server.store.ReadView;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The version of an item that all clients get while it has no gray release, at one revision. Lets a caller detect a
 * change without reading the content. Checks no access. Thread-safe.
 */
public final class SharedRelease {
    private final ReadView view;
    private final ItemKey item;
    private final long since;

    private SharedRelease(ReadView view, ItemKey item, long since) {
        this.view = view;
        this.item = item;
        this.since = since;
    }

    /** Returns the shared version in a view; empty if the item does not exist or has a running gray release. */
    static Optional<SharedRelease> find(ReadView view, ItemKey item) {
        OptionalLong since = new ConfigView(view).currentSince(item);
        return since.isEmpty() || GrayView.runs(view, item)
                ? Optional.empty()
                : Optional.of(new SharedRelease(view, item, since.getAsLong()));
    }

    /** Returns the store revision that is shown. */
    public long revision() {
        return view.revision().value();
    }

    /** Returns the store revision at which this version became current; it identifies the version. */
    public long since() {
        return since;
    }

    /** Reads the version. */
    public Release read() {
        return new ConfigView(view).getRelease(item);
    }
}
