package dev.roster.console.editor;

import dev.roster.api.config.ChangeSetDraft;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a form says is to become of a change. It may lack any of its fields.
 *
 * @param way null until one is chosen
 * @param set the change set whose draft is edited, 0 for none
 * @param seen when that draft was saved, as the user knows it, and from the second line on its text, which the server does not
 *     keep once it is replaced; empty if there was none
 * @param into the change set that a new draft joins, 0 for a new one
 * @param at when to publish, as it was typed
 * @param comment why, empty if not said
 * @param emergency why it cannot wait for review; counts only with the button that publishes without review
 */
record NextStep(@Nullable Way way, Long set, String seen, Long into, String at, String comment, String emergency) {
    /** A form has room for three such texts. */
    private static final int MAX_ENCODED_DRAFT = 1200 * 1024;

    NextStep {
        set = set == null ? 0 : Math.max(0, set);
        seen = seen == null ? "" : LineEnds.like(null, seen);
        into = into == null ? 0 : Math.max(0, into);
        at = at == null ? "" : at;
        comment = comment == null ? "" : comment.strip();
        emergency = emergency == null ? "" : emergency.strip();
    }

    /** Of a page that was just opened. */
    static NextStep first(Situation situation) {
        ChangeSetDraft draft = situation.draft();
        return new NextStep(null, situation.setId(), situation.draftSavedAt(), 0L, "",
                draft == null ? "" : Objects.requireNonNullElse(draft.comment(), ""), "");
    }

    /** Whether the change goes live without a further page, which could ask to confirm its {@link Impact}. */
    boolean publishes(boolean urgent) {
        return urgent || way == Way.PUBLISH || way == Way.SCHEDULE;
    }

    NextStep by(@Nullable Way chosen) {
        return new NextStep(chosen, set, seen, into, at, comment, emergency);
    }

    /** The same for another draft; for none if {@code otherSet} is 0. */
    NextStep forDraft(long otherSet, String savedAt) {
        return new NextStep(way, otherSet, savedAt, 0L, at, comment, emergency);
    }

    /** The same with the text of the draft, as the base of a later merge. */
    NextStep seeing(Situation situation, EditForm draft) {
        boolean fits = URLEncoder.encode(draft.content(), StandardCharsets.UTF_8).length() <= MAX_ENCODED_DRAFT;
        return forDraft(set, situation.draftSavedAt() + (fits ? "\n" + draft.content() : ""));
    }

    @Nullable
    String commentOrNull() {
        return comment.isEmpty() ? null : comment;
    }
}
