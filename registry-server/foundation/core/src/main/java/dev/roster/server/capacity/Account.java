package dev.roster.server.capacity;

import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import java.util.Optional;

/** A caller, and the kind of write that is counted. */
record Account(String caller, Tier tier) {

    /** Returns the account of this thread's caller. Without authentication, addresses tell callers apart. */
    static Optional<Account> current(Tier tier) {
        return AuditContext.caller().map(
                caller -> new Account(caller.means() == Caller.Means.NONE ? caller.address() : caller.name(), tier));
    }

    String usedUp() {
        return caller + " has used up a caller's share of the reserve";
    }
}
