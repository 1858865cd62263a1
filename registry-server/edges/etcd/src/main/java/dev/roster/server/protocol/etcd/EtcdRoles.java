package dev.roster.server.protocol.etcd;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.protocol.etcd.AdminException.Reason;
import dev.roster.server.security.AccessException.AccessConflictException;
import dev.roster.server.security.AccessException.GroupNotFoundException;
import dev.roster.server.security.AccessException.HolderNotFoundException;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Grant;
import dev.roster.server.security.Grantee;
import dev.roster.server.security.Grants;
import dev.roster.server.security.Grants.Granted;
import dev.roster.server.security.Group;
import dev.roster.server.security.Groups;
import dev.roster.server.security.Groups.GroupRights;
import dev.roster.server.security.OriginalName;
import dev.roster.server.security.Role;
import dev.roster.server.security.Slice;
import dev.roster.server.security.User;
import dev.roster.server.security.UserName;
import dev.roster.server.store.KeyRange;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Maps Roster's groups to etcd's roles, and their grants on the keys of one namespace to permissions. A group with any
 * other right is read-only, since etcd's clients could not see what they grant or destroy. Thread-safe; methods block.
 */
public final class EtcdRoles {

    /** The role that is always there, and stands for an admin of the whole server. It hides a group of this name. */
    public static final String ROOT = "root";

    /** Maximum names in a list, which etcd's API cannot page. */
    static final int MAX_LISTED = 10_000;

    /** Attempts of a change under contention. */
    private static final int ATTEMPTS = 16;

    private final NamespaceName namespace;
    private final Groups groups;
    private final Grants grants;
    private final ReadFence fence;

    /**
     * Read access to some keys.
     *
     * @param keys a key, a prefix or all keys
     * @param writes whether it includes write access
     */
    public record Permission(KeyRange keys, boolean writes) {

        private static Stream<Permission> of(Grant grant) {
            return grant.keys().stream().map(keys -> new Permission(keys, grant.role().includes(Role.APPLICATION)));
        }

        private Grant toGrant() {
            return Grant.onKeys(writes ? Role.APPLICATION : Role.READER, keys).orElseThrow(() -> AdminException
                    .unsupported(
                            "a permission is on a key, a prefix or all keys; grant the prefixes that make up this range"));
        }
    }

    /** Takes the namespace in which etcd's clients work. */
    public EtcdRoles(NamespaceName namespace, Groups groups, Grants grants, ReadFence fence) {
        this.namespace = namespace;
        this.groups = groups;
        this.grants = grants;
        this.fence = fence;
    }

    /** Lists the roles by name. */
    public List<String> list(Caller caller) {
        fence.await(true, 0);
        return names(whole(groups.list(caller, MAX_LISTED, null)), true);
    }

    /** Creates a role without permissions. Scripts start by creating {@link #ROOT}, which is a no-op. */
    public void add(Caller caller, String role) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        if (role.isEmpty()) {
            throw new AdminException(Reason.ROLE_NAME_EMPTY);
        }
        if (role.equals(ROOT)) {
            return;
        }
        try {
            groups.add(caller, new OriginalName(role));
        } catch (AccessConflictException e) {
            throw new AdminException(Reason.ROLE_EXISTS);
        }
    }

    /** Deletes a role, which its users lose. */
    public void delete(Caller caller, String role) {
        attempt(caller, role, (group, _) -> groups.delete(caller, group.name()));
    }

    /** Returns a role's permissions, ordered by key. Allowed for admins and for holders of the role. */
    public List<Permission> permissions(Caller caller, String role) {
        if (role.equals(ROOT)) {
            caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
            return List.of(new Permission(KeyRange.ALL, true));
        }
        GroupRights found = get(caller, role);
        Stream<Grant> everywhere = Stream.of(found.group().role()).filter(held -> held != Role.NONE).map(Grant::new);
        Stream<Grant> here = found.granted().stream().filter(one -> one.namespace().equals(namespace))
                .flatMap(one -> one.grants().stream());
        return Stream.concat(everywhere, here).flatMap(Permission::of).distinct()
                .sorted(Comparator.comparing(permission -> permission.keys().from())).toList();
    }

    /** Gives a role a permission, in place of one on the same range. */
    public void grant(Caller caller, String role, Permission permission) {
        change(caller, role,
                before -> Stream.concat(without(before, permission.keys()).stream(), Stream.of(permission)).toList());
    }

    /** Takes away the permission on exactly this range. */
    public void revoke(Caller caller, String role, KeyRange keys) {
        change(caller, role, before -> {
            List<Permission> rest = without(before, keys);
            if (rest.equals(before)) {
                throw new AdminException(Reason.PERMISSION_NOT_GRANTED);
            }
            return rest;
        });
    }

    /**
     * Changes the permissions of a role, all or none. The grants behind those that stay are left as they are.
     *
     * @param edit may be called several times
     */
    public void change(Caller caller, String role, UnaryOperator<List<Permission>> edit) {
        attempt(caller, role, (group, granted) -> {
            List<Grant> held = granted.map(Granted::grants).orElse(List.of());
            List<Permission> before = held.stream().flatMap(Permission::of).distinct().toList();
            List<Permission> after = edit.apply(before);
            Stream<Grant> kept = held.stream().filter(grant -> Permission.of(grant).anyMatch(after::contains));
            Stream<Grant> added = after.stream().distinct().filter(one -> !before.contains(one))
                    .map(Permission::toGrant);
            grants.put(caller, namespace, Grantee.ofGroup(group.name()), Stream.concat(kept, added).toList(),
                    granted.map(Granted::revision).orElse(0L));
        });
    }

    /** Returns the roles of a user, by name. */
    List<String> of(Caller caller, User user) {
        return names(groups.of(caller, user.name()), user.role() == Role.ADMIN || adminGroup(caller, user).isPresent());
    }

    /** Returns a group that makes a user an admin. */
    Optional<Group> adminGroup(Caller caller, User user) {
        return groups.of(caller, user.name()).stream().filter(group -> group.role() == Role.ADMIN).findFirst();
    }

    /** Changes who has a role. */
    void changeUsers(Caller caller, String role, Consumer<Set<UserName>> edit) {
        attempt(caller, role, (group, _) -> {
            SortedSet<UserName> members = new TreeSet<>(group.members());
            edit.accept(members);
            groups.put(caller, group.name(), null, members, group.revision());
        });
    }

    /** Returns a list, and fails if it was truncated. */
    static <T> List<T> whole(Slice<T> slice) {
        if (slice.last() != null) {
            throw AdminException
                    .unsupported("there are more than " + MAX_LISTED + "; Roster's own API lists them in pages");
        }
        return slice.items();
    }

    /** Applies a change to a group and its grants, retrying on conflicts. */
    private void attempt(Caller caller, String role, BiConsumer<Group, Optional<Granted>> change) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        if (role.equals(ROOT)) {
            throw new AdminException(Reason.ROOT_NEEDED);
        }
        for (int attempt = 1;; attempt++) {
            GroupRights found = get(caller, role);
            if (found.group().role() != Role.NONE || !found.granted().stream().allMatch(this::isOnKeysAlone)) {
                throw AdminException
                        .unsupported("group " + role + " has rights beyond the keys of namespace " + namespace
                                + "; change it in the console or by Roster's own API");
            }
            try {
                change.accept(found.group(), found.granted().stream().findFirst());
                return;
            } catch (AccessConflictException | GroupNotFoundException | HolderNotFoundException e) {
                if (attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private boolean isOnKeysAlone(Granted granted) {
        return granted.namespace().equals(namespace)
                && granted.grants().stream().allMatch(grant -> grant.kind() == AccessScope.Kind.KV);
    }

    private GroupRights get(Caller caller, String role) {
        fence.await(true, 0);
        return OriginalName.resolve(role).flatMap(name -> groups.find(caller, name))
                .orElseThrow(() -> new AdminException(Reason.ROLE_NOT_FOUND));
    }

    private List<String> names(List<Group> some, boolean withRoot) {
        Stream<String> named = some.stream().map(groups::originalName).filter(name -> !name.equals(ROOT));
        return Stream.concat(named, withRoot ? Stream.of(ROOT) : Stream.empty()).sorted().toList();
    }

    private static List<Permission> without(List<Permission> permissions, KeyRange keys) {
        return permissions.stream().filter(one -> !one.keys().equals(keys)).toList();
    }
}
