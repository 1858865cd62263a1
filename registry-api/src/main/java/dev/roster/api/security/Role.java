package dev.roster.api.security;

/** What a user or token may do; each role includes the permissions of the previous one. On the wire in lower case. */
public enum Role {
    /** No permissions except grants in namespaces. Used in requests; responses omit this role. */
    NONE,
    /** Reads services and configuration. */
    READER,
    /** An application: also registers, renews and deregisters instances. */
    APPLICATION,
    /** Also publishes, rolls back and deletes configuration. */
    EDITOR,
    /** Also manages users and tokens. */
    ADMIN
}
