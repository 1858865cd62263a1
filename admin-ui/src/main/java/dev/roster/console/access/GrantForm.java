package dev.roster.console.access;

import dev.roster.api.security.Grant;
import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.Role;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flaw;
import org.jspecify.annotations.Nullable;

/**
 * Who is to get which role on what.
 *
 * @param who {@code user}, {@code group} or {@code application}
 * @param name of the user, group or application
 * @param role which role
 * @param kind on which things, null for the whole namespace
 * @param things on which of them, a name or the beginning of names and {@code *}; empty for all
 */
record GrantForm(String who, String name, Role role, @Nullable Kind kind, String things) {

    static final GrantForm EMPTY = new GrantForm("user", "", Role.READER, null, "");

    /** Returns the form with a holder chosen, such as {@code group:payments}. */
    static GrantForm to(String holder) {
        int colon = holder.indexOf(':');
        return new GrantForm(holder.substring(0, Math.max(0, colon)), holder.substring(colon + 1), Role.READER, null,
                "");
    }

    /** Returns what does not fit together, null if all does; the server judges the names. */
    @Nullable
    Flaw flaw() {
        if (role == Role.ADMIN && kind != null) {
            return Flaw.of("role", "grants.flaw.admin");
        }
        if (kind == Kind.ON_CALL && role != Role.EDITOR) {
            return Flaw.of("role", "grants.flaw.on-call");
        }
        if (kind == Kind.ALL && things.isEmpty()) {
            return Flaw.of("things", "grants.flaw.all");
        }
        return kind == null && !things.isEmpty() ? Flaw.of("things", "grants.flaw.kind") : null;
    }

    /** Returns what the server has against it. */
    Flaw flaw(RefusedException e) {
        if (e.is("holder-not-found")) {
            return Flaw.of("name", "grants.flaw.nobody");
        }
        boolean ofThings = e.problem().violations().stream()
                .anyMatch(violation -> violation.field().startsWith("grants"));
        return Flaw.of(e, "").at(ofThings ? "things" : "name");
    }

    /** What is to be granted, or asked for. */
    public Grant grant() {
        return new Grant(role, kind, things.isEmpty() ? null : things);
    }

    /** Returns whom it is about as the server writes it; an application is one of the namespace unless another is named. */
    String holder(String namespace) {
        return who + ":" + (who.equals("application") && name.indexOf(':') < 0 ? namespace + ":" : "") + name;
    }
}
