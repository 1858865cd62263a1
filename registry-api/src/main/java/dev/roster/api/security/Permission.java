package dev.roster.api.security;

import dev.roster.api.security.Grant.Kind;
import org.jspecify.annotations.Nullable;

/** A kind of action that a caller may or may not take. The server reports them in {@link Permissions}. */
public enum Permission {
    /** Read a whole namespace with its rules; if held everywhere, also the cluster's status. */
    READ_ALL(Role.READER, null),
    /** Change everything that a namespace contains. */
    EDIT_ALL(Role.EDITOR, null),
    /** Manage a namespace's rules, applications and grants; if held everywhere, also users and the cluster. */
    ADMINISTER(Role.ADMIN, null),
    /** Create a namespace, also as a copy. A grant on a pattern gives it for the names that the pattern covers. */
    CREATE_NAMESPACE(Role.ADMIN, null),
    /** Delete a namespace. In production this takes a global admin. */
    DELETE_NAMESPACE(Role.ADMIN, null),
    /** Make others admins of a namespace, which an admin by a pattern cannot. */
    GRANT_ADMIN(Role.ADMIN, null),
    /** Let applications and copies of a namespace read its secrets. */
    SHARE_SECRETS(Role.ADMIN, null),
    /** Look up services. */
    READ_SERVICES(Role.READER, Kind.SERVICES),
    /** Register and remove instances. */
    REGISTER_INSTANCES(Role.APPLICATION, Kind.SERVICES),
    /** Define services, and override their instances. */
    OPERATE_SERVICES(Role.EDITOR, Kind.SERVICES),
    /** Read configuration. */
    READ_ITEMS(Role.READER, Kind.ITEMS),
    /** Change configuration, within the namespace's rules. */
    EDIT_ITEMS(Role.EDITOR, Kind.ITEMS),
    /** Publish at a later time, which needs an account whose rights the server can check then. */
    SCHEDULE_CHANGES(Role.EDITOR, Kind.ITEMS),
    /** Stop and undo changes without review, by giving a reason. Users who are on call have it too. */
    UNDO_IN_EMERGENCY(Role.ADMIN, Kind.ITEMS),
    /** See locks and other coordination objects. */
    READ_COORDINATION(Role.READER, Kind.KEYS),
    /** Release, reset or remove the coordination objects of others. */
    OPERATE_COORDINATION(Role.EDITOR, Kind.KEYS),
    /** Read keys with their values. */
    READ_KEYS(Role.READER, Kind.KV),
    /** Write and delete keys. */
    WRITE_KEYS(Role.APPLICATION, Kind.KV);

    private final Role role;
    private final @Nullable Kind kind;

    Permission(Role role, @Nullable Kind kind) {
        this.role = role;
        this.kind = kind;
    }

    /** Returns the lowest role that gives it. */
    public Role role() {
        return role;
    }

    /** Returns the kind of resource that it is held on, null for a namespace as a whole. */
    public @Nullable Kind kind() {
        return kind;
    }
}
