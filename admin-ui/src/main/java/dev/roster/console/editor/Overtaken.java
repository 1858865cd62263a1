package dev.roster.console.editor;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.EditedText;
import dev.roster.api.config.TextEditRequest;
import dev.roster.console.diff.DiffView;
import java.util.Optional;

/**
 * What happened to an item, or to its draft, since a text was made of it.
 *
 * @param theirs what the others changed
 * @param merged the text with their changes, based on their version
 * @param step what the form says after the merge
 * @param conflicts at how many places their changes and the text conflict
 */
record Overtaken(DiffView theirs, EditForm merged, NextStep step, int conflicts) {
    /** Empty if there is no other text to merge. If the text that was edited is unknown, all of it counts as one conflict. */
    static Optional<Overtaken> find(Item item, Situation situation, EditForm form, NextStep step) {
        if (!situation.hasUnseenDraft(step)) {
            return Optional.ofNullable(situation.current()).map(current -> of(item, version(item, form.base()), form,
                    EditForm.of(form.name(), current.version(), current), step));
        }
        return item.findDraft(step.set()).map(draft -> {
            EditForm base = step.seen().isEmpty()
                    ? version(item, Math.min(form.base(), draft.base()))
                    : new EditForm(form.name(), 0, draft.format(), step.seen().replaceFirst(".*\n?", ""));
            return of(item, base, form, draft.onto(Math.max(form.base(), draft.base())), step.seeing(situation, draft));
        });
    }

    private static EditForm version(Item item, long version) {
        return EditForm.of(item.name(), version, item.findVersion(version).orElse(null));
    }

    private static Overtaken of(Item item, EditForm base, EditForm yours, EditForm theirs, NextStep step) {
        ConfigFormat format = yours.format() == base.format() ? theirs.format() : yours.format();
        EditedText merge = item.api().ask(item.post("/text-edits").body(new TextEditRequest(format, yours.content(),
                null, new TextEditRequest.Merge(base.content(), theirs.content()), null)), EditedText.class);
        return new Overtaken(DiffView.between(base.content(), theirs.content(), false),
                new EditForm(yours.name(), theirs.base(), format, merge.content()), step, merge.conflicts());
    }
}
