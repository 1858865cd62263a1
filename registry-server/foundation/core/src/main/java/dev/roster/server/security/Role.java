package dev.roster.server.security;

import java.util.Locale;

/** A level of access. Each role includes the one before it. */
public enum Role {
    /** No access, apart from namespace grants. */
    NONE,
    /** Reads services, configuration and the state of the cluster. */
    READER,
    /** An application: also registers, renews and deregisters instances. */
    APPLICATION,
    /** Also publishes, rolls back and deletes configuration, defines services and overrides or removes instances. */
    EDITOR,
    /** Also manages users and the tokens of others. */
    ADMIN;

    /** Returns whether this role may do everything that another may. */
    public boolean includes(Role other) {
        return compareTo(other) >= 0;
    }

    /** Returns the name in lower case. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
