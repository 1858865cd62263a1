package dev.roster.console.coordination;

import dev.roster.api.security.Permission;
import dev.roster.console.session.Rights;

/** What the pages offer to a user in a namespace. A session may hold anything, so it needs a role on all keys. */
record KeyRights(Rights rights, String ns) {

    public boolean edit(String name) {
        return rights.may(Permission.OPERATE_COORDINATION, ns, name);
    }

    public boolean editSome() {
        return rights.maySome(Permission.OPERATE_COORDINATION, ns);
    }

    public boolean seeSessions() {
        return rights.may(Permission.READ_COORDINATION, ns);
    }

    public boolean endSessions() {
        return rights.may(Permission.OPERATE_COORDINATION, ns);
    }
}
