package dev.roster.server.kv.etcd2;

import dev.roster.server.kv.Tree;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;

/**
 * Access at one path. A file needs a grant on its key. A directory needs one on its whole subtree, since listing
 * reveals it and deletion or a TTL removes it. The node's type is known only when the request runs.
 */
sealed interface NodeAccess {

    NodeAccess ALL = new OfMember();

    boolean allows(boolean directory);

    /** Throws {@link dev.roster.server.security.AccessException.ForbiddenException} unless it {@link #allows}. */
    void require(boolean directory);

    /** Returns a caller's access; a caller with none at this path is denied before any lookup. */
    static NodeAccess of(Tree tree, Caller caller, Role needed, NodePath path) {
        NodeAccess access = new OfCaller(tree, caller, needed, path);
        access.require(access.allows(true));
        return access;
    }

    /** Access by a caller's grants. */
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

    /** Unrestricted access for the member's own work. */
    record OfMember() implements NodeAccess {

        @Override
        public boolean allows(boolean directory) {
            return true;
        }

        @Override
        public void require(boolean directory) {}
    }
}
