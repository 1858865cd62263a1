package dev.roster.console.flags;

import dev.roster.api.security.Permission;
import dev.roster.client.flags.Flag;
import dev.roster.console.layout.Shell;
import dev.roster.console.session.Rights;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A flag in one environment.
 *
 * @param flag null if the environment lacks it, or the user may not read it there
 * @param page null if the user may not read it there
 */
record Switch(String ns, @Nullable Flag flag, @Nullable String page, boolean edits, boolean onCall) {
    private static final int MAX_OTHER_ENVIRONMENTS = 5;

    /** Returns a namespace and the other stages of it whose configuration the user can see, in order. */
    static List<String> environments(String ns, Shell shell) {
        return shell.environments().inOrder(Stream.concat(Stream.of(ns), shell.environments().family(ns).stream()
                .filter(other -> !other.equals(ns) && shell.rights().maySome(Permission.READ_ITEMS, other))
                .limit(MAX_OTHER_ENVIRONMENTS)).toList());
    }

    static Switch of(StoredSet set, String key, Rights rights) {
        return new Switch(set.ns(), set.definitions().flags().get(key), set.page(key),
                rights.may(Permission.EDIT_ITEMS, set.ns(), set.item()),
                rights.may(Permission.UNDO_IN_EMERGENCY, set.ns(), set.item()));
    }

    static Switch hidden(String ns) {
        return new Switch(ns, null, null, false, false);
    }

    /** Returns whether enabling alone turns it on for no user. */
    public boolean alwaysOff() {
        return flag != null && OnOff.ifAlwaysOff(flag).isPresent();
    }

    public boolean on() {
        return flag != null && flag.enabled() && !alwaysOff();
    }

    public boolean movable() {
        return edits || (onCall && on());
    }
}
