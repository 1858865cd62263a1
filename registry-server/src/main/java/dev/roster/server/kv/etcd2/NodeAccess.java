package dev.roster.server.kv.etcd2;

import dev.roster.server.kv.Tree;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;

/**
 * What somebody may do at one path. A file needs a grant on its key. A directory needs one on everything in it, since to list it
 * shows that, and to delete it or give it a time to live removes it. Which of the two is there is known only when a request is
 * carried out.
 */
sealed interface NodeAccess {

    NodeAccess ALL = new OfMember();

    boolean allows(boolean directory);

    /** Throws {@link dev.roster.server.security.AccessException.ForbiddenException} unless it {@link #allows}. */
    void require(boolean directory);

    /** Returns that of a caller, and refuses one who may do nothing there before anything is looked up. */
    static NodeAccess of(Tree tree, Caller caller, Role needed, NodePath path) {
        NodeAccess access = new OfCaller(tree, caller, needed, path);
        access.require(access.allows(true));
        return access;
    }

    /** What grants allow. */
    record OfCaller(Tree tree, Caller caller, Role needed, NodePath path) implements NodeAccess {

        @Override
        public boolean allows(boolean directory) {
            return tree.allows(caller, needed, keys(directory));
        }

        @Override
        public void require(boolean directory) {
            tree.require(caller, needed, keys(directory));
        }

        private KeyRange keys(boolean directory) {
            return directory || path.isRoot() ? KeyRange.prefix(path.below()) : KeyRange.of(Key.of(path.text()));
        }
    }

    /** For what the member does by itself. */
    record OfMember() implements NodeAccess {

        @Override
        public boolean allows(boolean directory) {
            return true;
        }

        @Override
        public void require(boolean directory) {}
    }
}
