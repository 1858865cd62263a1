package dev.roster.server.config.gray;

import dev.roster.server.config.ConfigException.ItemNotFoundException;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.GrayMark;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Release;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Configuration at one revision as one client sees it. Checks no access. Thread-safe. */
public final class GrayView {
    private final ReadView view;
    private final ConfigView config;
    private final GrayClient client;

    public GrayView(ReadView view, GrayClient client) {
        this.view = view;
        this.config = new ConfigView(view);
        this.client = client;
    }

    /** Returns the client's version of an item, if the item exists. */
    public Optional<Release> findRelease(ItemKey item) {
        return active(view, item).filter(gray -> gray.reaches(client))
                .flatMap(gray -> config.findVersion(item, gray.version())).or(() -> config.findRelease(item));
    }

    /**
     * Returns the client's version of an item.
     *
     * @throws ItemNotFoundException if the item does not exist
     */
    public Release getRelease(ItemKey item) {
        return findRelease(item).orElseGet(() -> config.getRelease(item));
    }

    /** Returns {@link ConfigView#changeRevisions}, and those at which gray releases of the item last moved or ended. */
    public LongStream changeRevisions(ItemKey item) {
        Stream<KeyValue> grays = Stream.concat(view.find(GrayMark.of(item)).stream(),
                view.read(GrayKeys.allEnded(item), Integer.MAX_VALUE).keys().stream());
        return LongStream.concat(config.changeRevisions(item), grays.mapToLong(stored -> stored.modified().value()));
    }

    static boolean runs(ReadView view, ItemKey item) {
        return view.find(GrayMark.of(item)).isPresent();
    }

    /** Returns the gray release of an item that runs. */
    static Optional<GrayRelease> active(ReadView view, ItemKey item) {
        return view.find(GrayMark.of(item)).map(stored -> GrayRecord.read(item, stored));
    }
}
