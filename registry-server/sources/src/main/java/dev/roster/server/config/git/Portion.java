package dev.roster.server.config.git;

import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ReleaseEntry;
import java.util.stream.LongStream;

/** The files of a commit that are published. A full store gets a commit in portions, and the rest is held back. */
enum Portion {
    ALL,

    /** Files that return to a recent version. That handles an incident, so it has a reserve of its own. */
    REVERTS,

    /** Files that are small. */
    SMALL;

    private static final int RECENT_VERSIONS = 10;
    private static final int SMALL_CHARACTERS = 15_000;

    boolean includes(ConfigView items, ItemKey item, String content) {
        return switch (this) {
            case ALL -> true;
            case SMALL -> content.length() <= SMALL_CHARACTERS;
            case REVERTS -> {
                long last = items.findLast(item).map(ReleaseEntry::version).orElse(0L);
                yield LongStream.rangeClosed(Math.max(1, last - RECENT_VERSIONS), last).anyMatch(
                        version -> items.findVersion(item, version).filter(one -> one.content().equals(content))
                                .isPresent());
            }
        };
    }
}
