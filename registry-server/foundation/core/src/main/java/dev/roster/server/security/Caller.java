package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.environment.DeletedEnvironments;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.ExternalIdentity.Origin;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The authenticated principal of a request.
 *
 * @param name a user name, {@code namespace:application} for an application, {@code name@provider} for an external
 *     user; {@link #ANONYMOUS} when security is disabled
 * @param rights its permissions
 * @param means how it authenticated
 * @param address IP address that the request came from
 * @param token the token used, null for other means
 * @param secrets the namespaces whose configuration secrets it may read
 * @param userRevision store revision of the user at the password check, 0 for other means
 * @param voucher the identity asserted by a provider, null for Roster's own users and applications
 * @param deleted the environments in which its rights do not count, null if they count in all
 */
public record Caller(String name, Rights rights, Means means, String address, @Nullable TokenId token,
        SecretsRight secrets, long userRevision, @Nullable ExternalIdentity voucher,
        @Nullable DeletedEnvironments deleted) {

    /** Name of the caller when security is switched off; no user can have it. */
    public static final String ANONYMOUS = "(anonymous)";

    /** Creates a caller whose rights also count in deleted environments. */
    public Caller(String name, Rights rights, Means means, String address, @Nullable TokenId token,
            SecretsRight secrets, long userRevision, @Nullable ExternalIdentity voucher) {
        this(name, rights, means, address, token, secrets, userRevision, voucher, null);
    }

    /** Creates a caller without an external identity. */
    public Caller(String name, Rights rights, Means means, String address, @Nullable TokenId token,
            SecretsRight secrets, long userRevision) {
        this(name, rights, means, address, token, secrets, userRevision, null);
    }

    /** Creates a caller with a global role and no user revision. */
    public Caller(String name, Role role, Means means, String address, @Nullable TokenId token, SecretsRight secrets) {
        this(name, Rights.of(role), means, address, token, secrets, 0);
    }

    /** Creates a caller with a global role and no access to secrets. */
    public Caller(String name, Role role, Means means, String address, @Nullable TokenId token) {
        this(name, role, means, address, token, SecretsRight.NONE);
    }

    /** How a caller authenticated. */
    public enum Means {
        PASSWORD, TOKEN, CERTIFICATE, NONE
    }

    /**
     * Returns whether the caller may read the secrets of a namespace. No role includes this right, so admins do not see
     * other teams' passwords by accident.
     */
    public boolean readsSecrets(NamespaceName namespace) {
        return secrets.includes(namespace);
    }

    /** Returns this caller without the right to read secrets. */
    public Caller withoutSecrets() {
        return new Caller(name, rights, means, address, token, SecretsRight.NONE, userRevision, voucher, deleted);
    }

    /** Returns this caller with its rights in deleted environments, for bringing them back or replacing them. */
    public Caller withDeleted() {
        return without(null);
    }

    Caller without(@Nullable DeletedEnvironments environments) {
        return new Caller(name, rights, means, address, token, secrets, userRevision, voucher, environments);
    }

    private boolean isInUse(@Nullable NamespaceName namespace) {
        return deleted == null || namespace == null || !deleted.contains(namespace);
    }

    private void requireInUse(@Nullable NamespaceName namespace) {
        if (deleted != null && namespace != null) {
            deleted.requireNotDeleted(namespace);
        }
    }

    /** Returns whether it is a user with their own login, a password or a provider's token, and not a Roster token. */
    boolean hasOwnLogin() {
        return means == Means.PASSWORD || voucher instanceof ExternalIdentity.Person;
    }

    /** Returns this caller as an external user with another name. */
    Caller as(ExternalIdentity.Person person) {
        return new Caller(person.callerName(), rights, means, address, token, secrets, userRevision, person, deleted);
    }

    /** Returns what a provider has identified the user by in this request, otherwise null. */
    ExternalIdentity.@Nullable Origin origin() {
        return voucher instanceof ExternalIdentity.Person person ? person.origin() : null;
    }

    /** Returns whether the caller may do everything that another may. */
    boolean mayDoAllOf(Caller other) {
        return rights.include(other.rights) && !rights.excludeMoreThan(other.rights) && secrets.includes(other.secrets);
    }

    /**
     * Requires the right to read the secrets of a namespace.
     *
     * @throws ForbiddenException if the caller lacks it
     */
    public void requireSecrets(NamespaceName namespace) {
        requireSecrets(namespace, "namespace " + namespace);
    }

    /**
     * Requires the right to read the secrets of a namespace.
     *
     * @param of the resource for the error message, such as {@code item shop/orders}
     * @throws ForbiddenException if the caller lacks it
     */
    public void requireSecrets(NamespaceName namespace, String of) {
        if (!readsSecrets(namespace)) {
            throw ForbiddenException.ofSecrets(of);
        }
    }

    /** Returns whether the caller may let others read secrets. A global admin gives this right without holding it. */
    public boolean mayShareSecrets(NamespaceName namespace) {
        return may(Role.ADMIN, AccessScope.EVERYWHERE) || readsSecrets(namespace);
    }

    /** Requires what {@link #mayShareSecrets} checks. */
    public void requireShareSecrets(NamespaceName namespace) {
        if (!mayShareSecrets(namespace)) {
            requireSecrets(namespace);
        }
    }

    /** Returns whether the caller has a role in a scope; used to filter lists. */
    public boolean may(Role needed, AccessScope place) {
        return rights.allow(needed, place) && isInUse(place.namespace());
    }

    /**
     * Returns whether the caller has a role on at least one resource of a kind.
     *
     * @param kind null for anything in the namespace
     */
    public boolean maySomewhere(Role needed, NamespaceName namespace, @Nullable Kind kind) {
        return rights.allowSomewhere(needed, namespace, kind) && isInUse(namespace);
    }

    /**
     * Requires a role in a scope. Call it before any lookup, so that the response does not reveal what exists.
     *
     * @throws ForbiddenException if the caller lacks it
     */
    public void require(Role needed, AccessScope place) {
        if (!rights.allow(needed, place)) {
            throw ForbiddenException.of(needed, place, rights);
        }
        requireInUse(place.namespace());
        AuditContext.allowed(needed, () -> rights.reasons(needed, place));
    }

    /** Returns whether the caller is a user who is on call for an item. */
    public boolean isOnCall(AccessScope item) {
        return !isApplication() && rights.onCall(item).isPresent() && isInUse(item.namespace());
    }

    /** Requires that the caller is on call for an item. */
    public void requireOnCall(AccessScope item) {
        if (!isOnCall(item)) {
            throw ForbiddenException.ofGrant(Role.EDITOR, item);
        }
        AuditContext.allowed(Role.EDITOR, () -> rights.onCall(item).stream().toList());
    }

    /** Requires a role in a scope, where a denial must suggest that narrow grant and not the role as a whole. */
    public void requireGrant(Role needed, AccessScope place) {
        if (!rights.allow(needed, place)) {
            throw ForbiddenException.ofGrant(needed, place);
        }
        require(needed, place);
    }

    /**
     * Requires a role on at least one resource of a kind. The calling code must still check each resource.
     *
     * @param kind null for anything in the namespace
     * @throws ForbiddenException if the caller has it on none
     */
    public void requireSomewhere(Role needed, NamespaceName namespace, @Nullable Kind kind) {
        if (!rights.allowSomewhere(needed, namespace, kind)) {
            throw ForbiddenException.of(needed, new AccessScope(namespace, kind, null), rights);
        }
        requireInUse(namespace);
        AuditContext.allowed(needed, () -> rights.reasonsSomewhere(needed, namespace, kind));
    }

    /** Requires that the caller edits at least one item. Being on call is not enough. */
    public void requireEditorOfAnItem(NamespaceName namespace) {
        requireSomewhere(Role.EDITOR, namespace, Kind.ITEMS);
        if (!rights.editAnItem(namespace)) {
            throw ForbiddenException.ofGrant(Role.EDITOR, AccessScope.every(Kind.ITEMS, namespace));
        }
    }

    /** Returns whether the caller has a role on every key of a range, through one or several grants. */
    public boolean mayKeys(Role needed, NamespaceName namespace, KeyRange range) {
        return rights.allowKeys(needed, namespace, range) && isInUse(namespace);
    }

    /** Returns whether the caller has a role on a key that is given as text, or on all that start with it. */
    public boolean mayKeys(Role needed, NamespaceName namespace, String text, boolean prefix) {
        return mayKeys(needed, namespace,
                text.isEmpty() ? KeyRange.ALL : prefix ? KeyRange.prefix(text) : KeyRange.of(Key.of(text)));
    }

    /** Returns the sorted, disjoint parts of a range on which the caller has a role; used to filter lists. */
    public List<KeyRange> allowedKeys(Role needed, NamespaceName namespace, KeyRange range) {
        return isInUse(namespace) ? rights.allowedKeys(needed, namespace, range) : List.of();
    }

    /**
     * Requires a role on every key of a range, whether or not the keys exist.
     *
     * @throws ForbiddenException if the caller lacks it
     */
    public void requireKeys(Role needed, NamespaceName namespace, KeyRange range) {
        if (!rights.allowKeys(needed, namespace, range)) {
            throw ForbiddenException.of(needed, AccessScope.of(Kind.KV, namespace, KeyNames.of(range)), rights);
        }
        requireInUse(namespace);
        // Most key calls have no audit entry, and finding the reason costs more than the check.
        if (AuditContext.current().isPresent()) {
            AuditContext.allowed(needed, () -> rights.reasonsForKeys(needed, namespace, range));
        }
    }

    /** Requires the caller to be one of these users or an admin. */
    void requireAdminOr(Collection<UserName> users) {
        if (users.stream().noneMatch(user -> user.value().equals(name))) {
            require(Role.ADMIN, AccessScope.EVERYWHERE);
        }
    }

    /**
     * Requires a caller whose rights can be checked again later.
     *
     * @throws ForbiddenException if the caller is an external user
     */
    public void requireKnownLater() {
        if (!isKnownLater()) {
            throw ForbiddenException.ofLater(PersonNames.provider(name));
        }
    }

    /** Returns whether the caller's rights can be checked again later. */
    public boolean isKnownLater() {
        return !ExternalIdentity.isOfPerson(name);
    }

    /**
     * Requires a human caller, for approvals.
     *
     * @throws ForbiddenException if the caller is an application
     */
    public void requirePerson() {
        if (isApplication()) {
            throw ForbiddenException.ofGiving("an application cannot approve changes");
        }
    }

    /**
     * Denies an action to applications, whatever they were granted.
     *
     * @param action for the error message, such as {@code change log levels}
     * @throws ForbiddenException if the caller is an application
     */
    public void requireUser(String action) {
        if (isApplication()) {
            throw ForbiddenException.ofApplication(action);
        }
    }

    boolean isApplication() {
        return isApplication(name);
    }

    /** Returns whether a caller's name is that of an application. No user's name has a colon. */
    public static boolean isApplication(String name) {
        return name.indexOf(':') >= 0;
    }
}
