package dev.roster.console.coordination;

import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.Role;
import dev.roster.console.session.Rights;

/** What the pages offer to a user in a namespace. A session may hold anything, so it needs a role on all keys. */
record KeyRights(Rights rights, String ns) {

    /** No name is this, so only a grant on all keys covers it. */
    static final String ALL = "*";

    public boolean edit(String name) {
        return rights.may(Role.EDITOR, ns, Kind.KEYS, name);
    }

    public boolean editSome() {
        return rights.maySome(Role.EDITOR, ns, Kind.KEYS);
    }

    public boolean seeSessions() {
        return rights.may(Role.READER, ns, Kind.KEYS, ALL);
    }

    public boolean endSessions() {
        return edit(ALL);
    }
}
