package dev.roster.console.editor;

import dev.roster.api.config.ConfigCheck;
import dev.roster.api.config.ConfigComparison;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.console.diff.DiffView;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.gateway.ServerAwayException;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a text would do if it took the place of the current version.
 *
 * @param check null if the document is broken
 * @param flaw why it is, null if it is not
 * @param formerFormat null unless the format changes
 * @param secrets how many values are encrypted, or will be
 */
record Preview(DiffView diff, boolean unchanged, @Nullable ConfigCheck check, @Nullable EditFlaw flaw,
        @Nullable ConfigFormat formerFormat, long secrets) {
    private static final Pattern SECRET = Pattern.compile("\\{(?:secret}|cipher}rs1\\.)");

    private static final Set<String> MARKS = Set.of("<<<<<<< yours", "======= theirs", ">>>>>>> end");

    static Preview of(Item item, EditForm form, Situation situation, boolean split) {
        ConfigItem current = situation.current();
        boolean unchanged = form.isSameAs(current);
        String text = unchanged ? situation.content() : LineEnds.like(current, form.content());
        ConfigCheck check = null;
        EditFlaw flaw = null;
        int mark = firstMark(text);
        if (mark > 0 && firstMark(situation.content()) == 0) {
            flaw = new EditFlaw(409, "content", "editor.flaw.conflict", null, mark, 1);
        } else {
            try {
                check = item.check(form.format(), text, unchanged);
            } catch (RefusedException e) {
                flaw = EditFlaw.of(e);
            } catch (ServerAwayException e) {
                // A check changes nothing, whatever became of it.
                throw new ServerAwayException("no answer to a check", false, e);
            }
        }
        return new Preview(DiffView.ofEdit(situation.content(), text, split), unchanged, check, flaw,
                current == null || current.format() == form.format() ? null : current.format(),
                SECRET.matcher(text).results().count());
    }

    /** Returns the number of the first line that marks a conflict of a merge, from 1; 0 if there is none. */
    private static int firstMark(String text) {
        return text.lines().map(MARKS::contains).toList().indexOf(true) + 1;
    }

    boolean publishable() {
        return check != null && check.publishable();
    }

    /** Null where the server does not compare properties. */
    public @Nullable ConfigComparison comparison() {
        return check == null ? null : check.comparison();
    }
}
