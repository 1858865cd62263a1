package dev.roster.console.table;

import dev.roster.api.config.ItemProperty;
import dev.roster.api.config.PropertyEditRequest;
import dev.roster.api.config.PropertyEditRequest.Action;
import dev.roster.internal.CipherMask;
import dev.roster.internal.ReferenceSyntax;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The row that is open for editing. The form may lack any field.
 *
 * @param row {@code edit}, {@code add}, or empty if no row is open
 * @param note the comment of the property
 * @param oldValue the value as it was shown, so that an untouched one is not written again; likewise {@code oldNote}
 * @param noteless whether the property cannot have a comment
 * @param multiline whether the value has a text area
 */
record RowForm(String row, Integer document, String property, String value, String note, Boolean secret,
        String oldValue, String oldNote, Boolean noteless, Boolean multiline) {
    static final RowForm CLOSED = new RowForm("", 0, "", "", "", false, "", "", false, false);

    private static final String MARK = "{secret}";
    private static final String NOT_SECRET = "{not-secret}";

    RowForm {
        row = "edit".equals(row) || "add".equals(row) ? row : "";
        document = document == null ? 0 : document;
        property = property == null ? "" : row.equals("add") ? property.strip() : property;
        value = text(value);
        note = text(note);
        secret = Boolean.TRUE.equals(secret);
        oldValue = text(oldValue);
        oldNote = text(oldNote);
        noteless = Boolean.TRUE.equals(noteless);
        multiline = Boolean.TRUE.equals(multiline) || value.contains("\n");
    }

    private static String text(@Nullable String field) {
        return field == null ? "" : WorkingCopy.lineFeeds(field);
    }

    static RowForm adding(boolean noteless) {
        return new RowForm("add", 0, "", "", "", false, "", "", noteless, false);
    }

    static RowForm editing(ItemProperty shown) {
        String value = Objects.requireNonNullElse(shown.value(), "");
        String note = Objects.requireNonNullElse(shown.comment(), "");
        boolean secret = value.equals(CipherMask.MASK);
        return new RowForm("edit", shown.document(), shown.name(), secret ? "" : value, note, secret, value, note,
                shown.comment() == null, false);
    }

    RowForm withTextArea() {
        return new RowForm(row, document, property, value, note, secret, oldValue, oldNote, noteless, true);
    }

    public boolean open() {
        return !row.isEmpty();
    }

    public boolean adds() {
        return row.equals("add");
    }

    /** Returns whether the row has input that is not applied yet. */
    public boolean changed() {
        return adds() ? !(property + value + note).isEmpty() : !save().isEmpty();
    }

    public boolean wasSecret() {
        return oldValue.equals(CipherMask.MASK);
    }

    public boolean edits(ItemProperty shown) {
        return row.equals("edit") && shown.document() == document && shown.name().equals(property);
    }

    /** Identifies the row in the values of buttons. */
    String key() {
        return document + ":" + property;
    }

    /** Returns the message key of what is wrong with the input, if anything is. */
    @Nullable
    String flaw() {
        if (adds() && property.isEmpty()) {
            return "table.flaw.name";
        }
        if (open() && value.isEmpty() && secret != wasSecret()) {
            return secret ? "table.flaw.secret" : "table.flaw.reveal";
        }
        return null;
    }

    /** Returns the edits that save the row; none if nothing was changed. */
    List<PropertyEditRequest> save() {
        List<PropertyEditRequest> edits = new ArrayList<>();
        String prefix = secret ? MARK : wasSecret() ? NOT_SECRET : "";
        // With either marker, a reference that replaces a secret would be taken for its new value.
        boolean moved = wasSecret() && ReferenceSyntax.isReference(value);
        String written = moved || value.startsWith(MARK) || value.startsWith(prefix) ? value : prefix + value;
        boolean keepsSecret = wasSecret() && value.isEmpty();
        if (adds() || (open() && !keepsSecret && !written.equals(oldValue))) {
            edits.add(new PropertyEditRequest(adds() ? Action.ADD : Action.SET, document, property, written));
        }
        if (open() && !note.strip().equals(oldNote.strip())) {
            edits.add(new PropertyEditRequest(Action.COMMENT, document, property, note));
        }
        return edits;
    }

    List<PropertyEditRequest> deleteWithComment() {
        return List.of(new PropertyEditRequest(Action.COMMENT, document, property, ""),
                new PropertyEditRequest(Action.DELETE, document, property, null));
    }
}
