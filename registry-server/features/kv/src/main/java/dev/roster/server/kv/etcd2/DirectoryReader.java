package dev.roster.server.kv.etcd2;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import java.util.ArrayList;
import java.util.List;

/** Builds one listing, and fails if it grows too large. */
final class DirectoryReader {

    /**
     * Limit (etcd): Size of a v2 listing, counting about 120 extra bytes per node.
     *
     * <p>The protocol has no paging, so all of it is in memory at once.
     */
    static final int MAX_BYTES = 16 << 20;

    /** Approximate size of a node in a response, without path and value. */
    private static final int NODE_BYTES = 100;

    private final NodeKeys keys;
    private final ReadView view;
    private final boolean recursive;
    private long bytes;

    DirectoryReader(NodeKeys keys, ReadView view, boolean recursive) {
        this.keys = keys;
        this.view = view;
        this.recursive = recursive;
    }

    Listing list(Node directory) {
        List<Listing> children = new ArrayList<>();
        for (KeyValue entry : view.read(keys.children(directory.path()), Integer.MAX_VALUE).keys()) {
            NodePath path = keys.pathOf(entry.key());
            if (!path.isHiddenFrom(directory.path())) {
                children.add(child(NodeRecords.entry(path, entry.value())));
            }
        }
        return new Listing(directory, children);
    }

    private Listing child(Node entry) {
        KeyValue content = view.find(keys.content(entry)).orElseThrow();
        bytes += NODE_BYTES + content.key().size() + content.value().size();
        if (bytes > MAX_BYTES) {
            throw new InvalidArgumentException("listing", "too large",
                    "at most " + (MAX_BYTES >> 20) + " MiB; read the directories or keys in it one by one");
        }
        if (!entry.directory()) {
            return new Listing(entry.withValue(content.value().utf8()), List.of());
        }
        return recursive ? list(entry) : new Listing(entry, List.of());
    }
}
