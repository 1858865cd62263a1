package dev.roster.server.feed;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.kv.Tree;
import dev.roster.server.store.KeyRange;

/** A key range to watch, in a namespace's tree of Roster's own keys. */
public record KeySelection(NamespaceName namespace, KeyRange range) {

    Tree tree() {
        return Tree.keys(namespace);
    }
}
