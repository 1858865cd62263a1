package dev.roster.server.security;

import dev.roster.server.store.Operation;

/** Creates audit entries for code that builds its own store proposals. */
@FunctionalInterface
public interface AuditStamp {

    /** Returns the operation that stores a successful action's entry, to add to the action's transaction. */
    Operation of(AuditContext.Act act);
}
