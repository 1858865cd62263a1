package dev.roster.console.activity;

import dev.roster.api.overview.ActivityEntry;
import dev.roster.api.overview.RecentChange;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the timeline, in the language of the request.
 *
 * @param link where its details are
 * @param what its subject, and what happened to it
 * @param details the properties or flags that changed
 * @param more how many others did
 * @param note a comment or a reason
 * @param undo the page that undoes it; null if the user cannot
 */
public record ActivityRow(ActivityEntry entry, String link, Line what, List<Line> details, int more,
        @Nullable String note,
        @Nullable String by, @Nullable String undo) {

    /** A sentence that begins with a name. */
    public record Line(String name, String text) {}

    /** Returns who published its version and who wrote it; nobody for other entries. */
    public List<String> people() {
        return Optional.ofNullable(entry.change()).map(RecentChange::version).stream()
                .flatMap(version -> Stream.concat(Stream.of(version.publishedBy()),
                        Objects.requireNonNullElse(version.writtenBy(), List.<String>of()).stream()))
                .distinct().toList();
    }

    /** Returns the sentence that says most about the change. */
    public Line gist() {
        return details.size() == 1 ? details.getFirst() : what;
    }
}
