package dev.roster.server.protocol.etcd;

import dev.roster.server.feed.ReadFence;
import dev.roster.server.protocol.etcd.AdminException.Reason;
import dev.roster.server.security.AccessException.LastAdminException;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.User;
import dev.roster.server.security.UserName;
import dev.roster.server.security.Users;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Maps Roster's users to etcd's. Every change requires a server-wide admin, and none creates one: a new user has no
 * rights, whatever the name, and can only get rights on keys. Thread-safe; methods that take a name or list block.
 */
public final class EtcdUsers {

    private final Users users;
    private final EtcdRoles roles;
    private final ReadFence fence;
    private final SignIn signIn;

    /** Whether clients must authenticate. Set by properties, never by a client. */
    public enum SignIn {
        /** Security is switched off. */
        OFF,
        /** Unauthenticated clients get the anonymous role. */
        OPTIONAL,
        /** Unauthenticated clients are denied. */
        REQUIRED
    }

    public EtcdUsers(Users users, EtcdRoles roles, ReadFence fence, SignIn signIn) {
        this.users = users;
        this.roles = roles;
        this.fence = fence;
        this.signIn = signIn;
    }

    /** Returns whether credentials are checked. */
    public boolean isEnabled() {
        return signIn != SignIn.OFF;
    }

    /** Succeeds if authentication is required; otherwise fails, naming the property to change. */
    public void enable(Caller caller) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        if (signIn != SignIn.REQUIRED) {
            throw AdminException.unsupported("authentication is a setting of the server; start the members without "
                    + (isEnabled() ? "roster.protocol.anonymous-role" : "roster.security.enabled=false"));
        }
    }

    /** Succeeds if security is off; otherwise fails, naming the property for anonymous access. */
    public void disable(Caller caller) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        if (isEnabled()) {
            throw AdminException.unsupported(
                    "authentication is a setting of the server; roster.protocol.anonymous-role lets in clients without credentials");
        }
    }

    /** Lists the users by name. */
    public List<String> list(Caller caller) {
        fence.await(true, 0);
        return EtcdRoles.whole(users.list(caller, EtcdRoles.MAX_LISTED, null)).stream().map(user -> user.name().value())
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
        if (!users.add(caller, new UserName(user), password)) {
            throw new AdminException(Reason.USER_EXISTS);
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
        users.put(caller, toChange(caller, user).name(), null, password);
    }

    /** Gives a user a role, unless they have it. */
    public void grant(Caller caller, String user, String role) {
        User found = toChange(caller, user);
        if (!roles.of(caller, found).contains(role)) {
            refuseRoot(role);
            roles.changeUsers(caller, role, members -> members.add(found.name()));
        }
    }

    /** Takes a role from a user. */
    public void revoke(Caller caller, String user, String role) {
        User found = toChange(caller, user);
        if (!roles.of(caller, found).contains(role)) {
            throw new AdminException(Reason.ROLE_NOT_GRANTED);
        }
        refuseRoot(role);
        roles.changeUsers(caller, role, members -> members.remove(found.name()));
    }

    private static void refuseRoot(String role) {
        if (role.equals(EtcdRoles.ROOT)) {
            throw AdminException.unsupported(
                    "root stands for an admin of all of Roster, which the console and Roster's own API give and"
                            + " take; for all keys, use a role with readwrite on the empty prefix");
        }
    }

    private User toChange(Caller caller, String user) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        return get(caller, user);
    }

    private User get(Caller caller, String user) {
        fence.await(true, 0);
        return Optional.of(user).filter(UserName::isValid).flatMap(name -> users.find(caller, new UserName(name)))
                .orElseThrow(() -> new AdminException(Reason.USER_NOT_FOUND));
    }
}
