package dev.roster.console.editor;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.EditedText;
import dev.roster.api.config.TextEditRequest;
import dev.roster.console.diff.DiffView;

/**
 * What happened to an item since the version that a text was made of.
 *
 * @param theirs what the others changed
 * @param merged the text with their changes, based on the current version
 * @param conflicts at how many places their changes and the text conflict
 */
record Overtaken(DiffView theirs, EditForm merged, int conflicts) {
    /** If the version that was edited is forgotten, all of the text counts as one conflict. */
    static Overtaken of(Item item, EditForm form, ConfigItem current) {
        EditForm base = EditForm.of(form.name(), form.base(), item.findVersion(form.base()).orElse(null));
        String theirs = LineEnds.like(null, current.content());
        ConfigFormat format = form.format() == base.format() ? current.format() : form.format();
        EditedText merge = item.api().ask(item.post("/text-edits").body(new TextEditRequest(format, form.content(),
                null, new TextEditRequest.Merge(base.content(), theirs), null)), EditedText.class);
        return new Overtaken(DiffView.between(base.content(), theirs, false),
                new EditForm(form.name(), current.version(), format, merge.content()), merge.conflicts());
    }
}
