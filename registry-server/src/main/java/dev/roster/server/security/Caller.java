package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.store.KeyRange;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Who makes a request.
 *
 * @param name name of the user, {@code namespace:application} of an application, {@code name@provider} of somebody whom a provider has
 *     vouched for; {@link #ANONYMOUS} when security is switched off
 * @param rights what the caller may do where
 * @param means how the caller has shown who it is
 * @param address IP address that the request came from
 * @param token the token used, null for other means
 * @param secrets of which namespaces the caller may read the secrets of configuration
 * @param userRevision store revision of the user for which the password was right, 0 for other means
 * @param voucher what a provider has said of the caller, null for those whom Roster knows itself
 */
public record Caller(String name, Rights rights, Means means, String address, @Nullable TokenId token,
        SecretsRight secrets, long userRevision, @Nullable ExternalIdentity voucher) {

    /** Name of the caller when security is switched off; no user can have it. */
    public static final String ANONYMOUS = "(anonymous)";

    /** Makes a caller whom no provider has vouched for. */
    public Caller(String name, Rights rights, Means means, String address, @Nullable TokenId token,
            SecretsRight secrets, long userRevision) {
        this(name, rights, means, address, token, secrets, userRevision, null);
    }

    /** Makes a caller that has a role everywhere, and has shown no password. */
    public Caller(String name, Role role, Means means, String address, @Nullable TokenId token, SecretsRight secrets) {
        this(name, Rights.of(role), means, address, token, secrets, 0);
    }

    /** Makes a caller that has a role everywhere, and may read no secrets. */
    public Caller(String name, Role role, Means means, String address, @Nullable TokenId token) {
        this(name, role, means, address, token, SecretsRight.NONE);
    }

    /** How a caller has shown who it is. */
    public enum Means {
        PASSWORD, TOKEN, CERTIFICATE, NONE
    }

    /**
     * Tells whether the caller may read the secrets of a namespace. It is a right of its own: no role has it, so who
     * administers does not see the passwords of others by the way.
     */
    public boolean readsSecrets(NamespaceName namespace) {
        return secrets.includes(namespace);
    }

    /** Tells whether the caller may do everything that another may. */
    boolean mayDoAllOf(Caller other) {
        return rights.include(other.rights) && secrets.includes(other.secrets);
    }

    /**
     * Refuses the caller unless it may read the secrets of a namespace.
     *
     * @throws ForbiddenException if it may not
     */
    public void requireSecrets(NamespaceName namespace) {
        requireSecrets(namespace, "namespace " + namespace);
    }

    /**
     * Refuses the caller unless it may read the secrets of a namespace.
     *
     * @param of what they are needed of, such as {@code item shop/orders}
     * @throws ForbiddenException if it may not
     */
    public void requireSecrets(NamespaceName namespace, String of) {
        if (!readsSecrets(namespace)) {
            throw ForbiddenException.ofSecrets(of);
        }
    }

    /** Tells whether the caller may do something at a place: for lists, which leave out what it may not see. */
    public boolean may(Role needed, AccessScope place) {
        return rights.allow(needed, place);
    }

    /**
     * Refuses the caller unless it may do something at a place. It is asked before anything is looked up, so that the answer does not
     * tell what is there.
     *
     * @throws ForbiddenException if it may not
     */
    public void require(Role needed, AccessScope place) {
        if (!may(needed, place)) {
            throw ForbiddenException.of(needed, place, rights);
        }
        AuditContext.allowed(needed, () -> rights.reason(needed, place).stream().toList());
    }

    /**
     * Refuses the caller unless it may do something to anything of a kind at least. Whoever asks this looks at each thing for itself.
     *
     * @param kind null for anything in the namespace
     * @throws ForbiddenException if there is nothing
     */
    public void requireSomewhere(Role needed, NamespaceName namespace, @Nullable Kind kind) {
        if (!rights.allowSomewhere(needed, namespace, kind)) {
            throw ForbiddenException.of(needed, new AccessScope(namespace, kind, null), rights);
        }
        AuditContext.allowed(needed, () -> rights.reasonsSomewhere(needed, namespace, kind));
    }

    /** Tells whether the caller may do something to every key of a range, by one grant or by several together. */
    public boolean mayKeys(Role needed, NamespaceName namespace, KeyRange range) {
        return rights.allowKeys(needed, namespace, range);
    }

    /** Returns the parts of a range to which the caller may do something, in order and apart: for lists, which leave out the rest. */
    public List<KeyRange> allowedKeys(Role needed, NamespaceName namespace, KeyRange range) {
        return rights.allowedKeys(needed, namespace, range);
    }

    /**
     * Refuses the caller unless it may do something to every key of a range, whether there are such keys or not.
     *
     * @throws ForbiddenException if it may not
     */
    public void requireKeys(Role needed, NamespaceName namespace, KeyRange range) {
        if (!mayKeys(needed, namespace, range)) {
            throw ForbiddenException.of(needed, AccessScope.of(Kind.KV, namespace, KeyNames.of(range)), rights);
        }
        // Most calls on keys have no entry, and finding the reason costs more than the decision.
        if (AuditContext.current().isPresent()) {
            AuditContext.allowed(needed, () -> rights.reasonsForKeys(needed, namespace, range));
        }
    }

    /** Refuses the caller unless it is one of some users, or an admin. */
    void requireAdminOr(Collection<UserName> users) {
        if (users.stream().noneMatch(user -> user.value().equals(name))) {
            require(Role.ADMIN, AccessScope.EVERYWHERE);
        }
    }

    /**
     * Refuses callers of whom nobody can tell later what they may do then.
     *
     * @throws ForbiddenException if only a provider knows the caller, and only now
     */
    public void requireKnownLater() {
        if (ExternalIdentity.isOfPerson(name)) {
            throw ForbiddenException.ofLater(name.substring(name.lastIndexOf('@') + 1));
        }
    }

    /**
     * Refuses applications where somebody has to judge.
     *
     * @throws ForbiddenException if the caller is one
     */
    public void requirePerson() {
        if (name.indexOf(':') >= 0) {
            throw ForbiddenException.ofGiving("an application does not approve of changes");
        }
    }
}
