package dev.roster.server.feed;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.kv.Tree;
import dev.roster.server.store.KeyRange;

/** Keys of a namespace that somebody wants to follow, in the tree of Roster's own keys. */
public record KeySelection(NamespaceName namespace, KeyRange range) {

    Tree tree() {
        return Tree.keys(namespace);
    }
}
