package dev.roster.console.flags;

import dev.roster.api.security.Permission;
import dev.roster.client.flags.FlagSet;
import dev.roster.console.diff.DiffView;
import dev.roster.console.editor.FormEdits;
import dev.roster.console.gateway.Api;
import dev.roster.console.session.Rights;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The step between a form and the publication of its set, for one request. */
record Review(FormEdits edits, Map<String, String> fields, Rights rights, Api api, RedirectAttributes redirect) {
    static final String VIEW = "console/flags/review";

    /** Returns whether a button was pressed that only shows the form again. */
    boolean staysOnForm() {
        return fields.containsKey("more") || fields.containsKey("drop");
    }

    /** Returns whether the form was opened on another definition than this one. */
    boolean isOutdated(@Nullable Object definition) {
        return !StoredSet.stamp(definition).equals(fields.get("stamp"));
    }

    /** Rejects a text with errors, so that the form can show them beside its fields. */
    static FlagSet validated(String text) {
        FlagSet set = FlagSet.parse(text);
        if (!set.problems().isEmpty()) {
            throw new FormException("flags.flaw.invalid", set.problems().getFirst());
        }
        return set;
    }

    /**
     * Shows the change, or publishes it once it was shown. It ends on the flag, or on the list while there is no flag.
     *
     * @param key empty if the change is not about one flag
     * @param action where the form is sent
     */
    ModelAndView proceed(StoredSet set, String key, String text, String comment, String action) {
        rights.require(Permission.EDIT_ITEMS, set.ns(), set.item());
        String origin = set.definitions().flags().containsKey(key) ? set.page(key) : set.listPage();
        String published = FlagSet.parse(text).flags().containsKey(key) ? set.page(key) : set.listPage();
        ModelAndView page = edits.proceed(
                new FormEdits.Edit(set.ns(), set.item(), set.version(), set.format(), text, comment),
                new FormEdits.Pages(VIEW, published, origin), fields, rights, api, redirect);
        return VIEW.equals(page.getViewName()) ? describe(page, set, text, action, origin) : page;
    }

    static ModelAndView describe(ModelAndView page, StoredSet set, String text, String action, String origin) {
        return page.addObject("name", set.item()).addObject("flagSet", set.name()).addObject("action", action)
                .addObject("diff", DiffView.between(set.version() == 0 ? "" : set.content(), text, false))
                .addObject("origin", origin);
    }
}
