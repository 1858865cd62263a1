package dev.roster.server.kv.znodes;

import dev.roster.server.kv.Tree;
import dev.roster.server.kv.znodes.Acl.Identity;
import dev.roster.server.kv.znodes.ZnodeException.Reason;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import java.util.List;
import java.util.Optional;

/**
 * The requester. Grants are the caller's, with paths as keys; ACLs match its address and identities.
 *
 * @param isSuper whether it bypasses ACLs
 */
public record Access(Caller caller, List<Identity> identities, boolean isSuper) {

    public Access {
        identities = List.copyOf(identities);
    }

    boolean isGranted(Tree tree, Role role, String path) {
        return tree.allows(caller, role, KeyRange.of(Key.of(path)));
    }

    /** Returns the znode if its ACL gives any of these permissions. */
    Znode permitted(Optional<Znode> found, int permissions) {
        Znode node = found.orElseThrow(() -> new ZnodeException(Reason.NO_NODE));
        ZnodeException.require(node.acl().allows(this, permissions), Reason.NO_AUTH);
        return node;
    }
}
