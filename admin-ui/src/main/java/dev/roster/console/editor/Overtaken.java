package dev.roster.console.editor;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.console.diff.DiffView;
import dev.roster.console.diff.Merge;

/**
 * What happened to an item since the version that a text was made of.
 *
 * @param theirs what the others changed
 * @param merged the text with their changes, based on the current version
 * @param conflicts at how many places both changed the same lines
 */
record Overtaken(DiffView theirs, EditForm merged, int conflicts) {
    /** If the version that was edited is forgotten, all of the text counts as one conflict. */
    static Overtaken of(Item item, EditForm form, ConfigItem current) {
        EditForm base = EditForm.of(form.name(), form.base(), item.findVersion(form.base()).orElse(null));
        String theirs = LineEnds.like(null, current.content());
        Merge merge = Merge.of(base.content(), form.content(), theirs);
        ConfigFormat format = form.format() == base.format() ? current.format() : form.format();
        return new Overtaken(DiffView.between(base.content(), theirs, false),
                new EditForm(form.name(), current.version(), format, merge.text()), merge.conflicts());
    }
}
