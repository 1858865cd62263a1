package dev.roster.server.config;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Why changes are published at once although their namespace asks for review. They are reviewed afterwards, see {@link Emergencies}.
 *
 * @param by name of the user who does it
 * @param reason why they cannot wait, in one line
 * @param changeSet id of the change set that they are from, 0 if they are from none
 */
public record Emergency(String by, String reason, long changeSet) {

    /** Longest reason, in characters: the audit log has it whole. */
    public static final int MAX_REASON_CHARACTERS = 200;

    /** What the audit log says was done. */
    static final String ACTION = "config.publish-emergency";

    private static final Pattern REASON = Pattern
            .compile("(?=.*\\S)[^\\p{Cntrl}\\u0085\\u2028\\u2029]{1," + MAX_REASON_CHARACTERS + "}");

    /**
     * Lets somebody publish without review who may set the rules of the namespace, since they could switch review off as well. An
     * application may not: somebody has to answer for it.
     *
     * @param reason null if the changes are to be reviewed
     * @return null if they are to be reviewed
     * @throws dev.roster.server.security.AccessException.ForbiddenException if the caller may not
     * @throws InvalidArgumentException if that is no reason
     */
    public static @Nullable Emergency of(Caller caller, NamespaceName namespace, @Nullable String reason,
            long changeSet) {
        if (reason == null) {
            return null;
        }
        caller.requirePerson();
        caller.require(Role.ADMIN, AccessScope.of(namespace));
        if (!REASON.matcher(reason).matches()) {
            throw new InvalidArgumentException("emergency", reason,
                    "why this cannot wait for review, in one line of 1 to " + MAX_REASON_CHARACTERS + " characters");
        }
        return new Emergency(caller.name(), reason, changeSet);
    }

    /** Has the audit log say by a name of its own what is done. */
    void note(NamespaceName namespace) {
        AuditContext.rename(ACTION);
        AuditContext.note("review in namespace " + namespace, "required", "left for afterwards: " + reason);
    }
}
