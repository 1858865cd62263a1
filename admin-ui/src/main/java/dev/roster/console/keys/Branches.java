package dev.roster.console.keys;

import java.util.List;
import java.util.stream.Stream;

/**
 * Which directories are open: these, and all above them. Each open one costs a call of the API and room in every link, so the oldest
 * closes when there are too many.
 *
 * @param tips oldest first
 */
record Branches(List<String> tips) {
    /** A longer directory is not opened in place. */
    static final int MAX_LENGTH = 100;

    private static final int MAX_TIPS = 4;
    /** Follows each tip in an address. The API spells no key with it. */
    private static final String END = "\t";

    Branches {
        tips = List.copyOf(tips.subList(Math.max(0, tips.size() - MAX_TIPS), tips.size()));
    }

    static Branches parse(String text) {
        return new Branches(Stream.of(text.split(END, -1))
                .filter(tip -> !tip.isEmpty() && tip.length() <= MAX_LENGTH).toList());
    }

    boolean isOpen(String directory) {
        return tips.stream().anyMatch(tip -> tip.startsWith(directory));
    }

    /** Opens the way to a directory or a key, as far as that is done in place. */
    Branches opening(String path) {
        String reachable = path.substring(0, path.lastIndexOf('/', MAX_LENGTH - 1) + 1);
        return isOpen(reachable)
                ? this
                : new Branches(
                        Stream.concat(tips.stream().filter(tip -> !reachable.startsWith(tip)), Stream.of(reachable))
                                .toList());
    }

    Branches closing(String directory) {
        return new Branches(tips.stream().filter(tip -> !tip.startsWith(directory)).toList())
                .opening(Tree.parentOf(directory));
    }

    /** As an address has them. Not empty once all were closed: that would leave the choice to the page. */
    @Override
    public String toString() {
        return String.join(END, tips) + END;
    }
}
