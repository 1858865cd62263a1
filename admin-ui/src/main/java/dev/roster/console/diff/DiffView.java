package dev.roster.console.diff;

import dev.roster.internal.CipherMask;
import java.util.regex.Pattern;

/**
 * A difference as the fragments of {@code console/configs/parts} show it.
 *
 * @param added how many lines were added
 * @param removed how many lines were removed
 * @param lines how many differ
 * @param split whether the sides stand beside each other
 * @param shown the rows
 * @param before the first document
 * @param after the second document
 */
public record DiffView(int added, int removed, int lines, boolean split, LineDiff.Shown shown, String before,
        String after) {
    /** A secret as it is typed: in quotes, up to its end marker, or up to the end of the line. */
    private static final Pattern TYPED = Pattern.compile("(?<=\")\\{secret}(?:(?!\\{/secret})[^\"\\\\]|\\\\.)*+"
            + "|(?<=')\\{secret}(?:(?!\\{/secret})[^']|'')*+|(?<!\\$)\\{secret}(?:(?!\\{/secret}).)*+");

    /** Compares two documents; one that does not exist is empty. Their secrets are encrypted, or masked by the server. */
    public static DiffView between(String before, String after, boolean split) {
        LineDiff diff = LineDiff.between(before, CipherMask.markNew(before, after));
        return new DiffView(diff.added(), diff.removed(), diff.lines(), split, diff.shown(split), before, after);
    }

    /** Compares a document with a text from the editor, whose marked secrets are shown like stored ones. */
    public static DiffView ofEdit(String before, String typed, boolean split) {
        return between(before, TYPED.matcher(typed).replaceAll("{cipher}rs1.not-encrypted-yet"), split);
    }

    /** Whether a secret replaces another. */
    public boolean hasNewSecret() {
        return CipherMask.hasNew(CipherMask.markNew(before, after));
    }

    /** Whether the documents are equal. */
    public boolean empty() {
        return added == 0 && removed == 0;
    }
}
