package dev.roster.server.protocol.etcd;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.protocol.etcd.AdminException.Reason;
import dev.roster.server.security.AccessException.LastAdminException;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.OriginalName;
import dev.roster.server.security.Role;
import dev.roster.server.security.User;
import dev.roster.server.security.Users;
import dev.roster.server.security.Users.PasswordRule;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Maps Roster's users to etcd's. Every change requires a server-wide admin. A new user has no rights, whatever
 * the name. Thread-safe; methods that take a name or list block.
 */
public final class EtcdUsers {

    private final Users users;
    private final EtcdRoles roles;
    private final ReadFence fence;
    private final PasswordRule passwords;

    public EtcdUsers(Users users, EtcdRoles roles, ReadFence fence, PasswordRule passwords) {
        this.users = users;
        this.roles = roles;
        this.fence = fence;
        this.passwords = passwords;
    }

    /** Fails if there is a user root without the role root. On this error, {@code etcdctl auth enable} grants it. */
    public void checkRoot(Caller caller) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        if (find(caller, EtcdRoles.ROOT).filter(root -> !has(caller, root, EtcdRoles.ROOT)).isPresent()) {
            throw new AdminException(Reason.ROOT_WITHOUT_ROLE);
        }
    }

    /** Lists the users by name. */
    public List<String> list(Caller caller) {
        fence.await(true, 0);
        return EtcdRoles.whole(users.list(caller, EtcdRoles.MAX_LISTED, null)).stream().map(users::originalName)
                .sorted()
                .toList();
    }

    /** Returns a user's roles by name. Allowed for admins and for that user. */
    public List<String> rolesOf(Caller caller, String user) {
        return roles.of(caller, get(caller, user));
    }

    /**
     * Creates a user without roles.
     *
     * @param password null for one who cannot sign in until they get a password
     */
    public void add(Caller caller, String user, @Nullable String password) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        if (user.isEmpty()) {
            throw new AdminException(Reason.USER_NAME_EMPTY);
        }
        try {
            if (!users.add(caller, new OriginalName(user), password, passwords)) {
                throw new AdminException(Reason.USER_EXISTS);
            }
        } catch (InvalidArgumentException e) {
            throw withSetting(e);
        }
    }

    /** Deletes a user. */
    public void delete(Caller caller, String user) {
        try {
            users.delete(caller, toChange(caller, user).name());
        } catch (LastAdminException e) {
            throw new AdminException(Reason.ROOT_NEEDED);
        }
    }

    /** Changes a user's password, which invalidates their tickets. */
    public void changePassword(Caller caller, String user, String password) {
        try {
            users.setPassword(caller, toChange(caller, user).name(), password, passwords);
        } catch (InvalidArgumentException e) {
            throw withSetting(e);
        }
    }

    /** Gives a user a role, unless they have it. The role root makes them an admin of the whole server. */
    public void grant(Caller caller, String user, String role) {
        User found = toChange(caller, user);
        if (has(caller, found, role)) {
            return;
        }
        if (role.equals(EtcdRoles.ROOT)) {
            users.put(caller, found.name(), Role.ADMIN, null);
        } else {
            roles.changeUsers(caller, role, members -> members.add(found.name()));
        }
    }

    /** Takes a role from a user. */
    public void revoke(Caller caller, String user, String role) {
        User found = toChange(caller, user);
        if (!has(caller, found, role)) {
            throw new AdminException(Reason.ROLE_NOT_GRANTED);
        }
        if (role.equals(EtcdRoles.ROOT)) {
            revokeRoot(caller, found);
        } else {
            roles.changeUsers(caller, role, members -> members.remove(found.name()));
        }
    }

    private void revokeRoot(Caller caller, User user) {
        roles.adminGroup(caller, user).ifPresent(group -> {
            throw AdminException.unsupported("user " + user.name() + " is an admin through group " + group.name()
                    + "; change that in the console or by Roster's own API");
        });
        try {
            users.put(caller, user.name(), Role.NONE, null);
        } catch (LastAdminException e) {
            throw new AdminException(Reason.ROOT_NEEDED);
        }
    }

    private boolean has(Caller caller, User user, String role) {
        return roles.of(caller, user).stream().map(OriginalName::resolve).anyMatch(OriginalName.resolve(role)::equals);
    }

    private InvalidArgumentException withSetting(InvalidArgumentException e) {
        return e.field().equals("password") && passwords == PasswordRule.STRONG
                ? new InvalidArgumentException(e.field(), null,
                        e.expected() + " (roster.protocol.etcd.allow-weak-passwords allows fewer)")
                : e;
    }

    private User toChange(Caller caller, String user) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        return get(caller, user);
    }

    private User get(Caller caller, String user) {
        return find(caller, user).orElseThrow(() -> new AdminException(Reason.USER_NOT_FOUND));
    }

    private Optional<User> find(Caller caller, String user) {
        fence.await(true, 0);
        return OriginalName.resolve(user).flatMap(name -> users.find(caller, name));
    }
}
