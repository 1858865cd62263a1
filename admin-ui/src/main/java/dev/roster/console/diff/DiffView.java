package dev.roster.console.diff;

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
    /** A difference without its documents. */
    public DiffView(int added, int removed, int lines, boolean split, LineDiff.Shown shown) {
        this(added, removed, lines, split, shown, "", "");
    }

    /** Compares two documents; one that does not exist is empty. */
    public static DiffView between(String before, String after, boolean split) {
        LineDiff diff = LineDiff.between(before, after);
        return new DiffView(diff.added(), diff.removed(), diff.lines(), split,
                split ? diff.sideBySide() : diff.unified(), before, after);
    }

    /** Whether the documents are equal. */
    public boolean empty() {
        return added == 0 && removed == 0;
    }
}
