package dev.roster.server.feed;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.kv.Tree;
import dev.roster.server.store.KeyRange;

/** A key range to watch, in a tree of a namespace. */
public record KeySelection(NamespaceName namespace, Tree.Kind kind, KeyRange range) {

    Tree tree() {
        return Tree.of(namespace, kind);
    }
}
