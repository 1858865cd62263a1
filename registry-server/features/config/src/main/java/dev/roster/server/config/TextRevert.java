package dev.roster.server.config;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Recognizes an undo that arrives as ordinary documents, as a revert in Git does. */
record TextRevert(ConfigView items, Instant now) {
    private static final Duration MAX_AGE = Duration.ofDays(1);
    private static final int MAX_VERSIONS = 10;

    /** Returns whether changes revert recent promotions as a whole. A part of one gives a combination that has never run. */
    boolean matches(List<ItemChange> changes) {
        Map<ItemKey, List<ReleaseEntry>> undone = new HashMap<>();
        for (ItemChange change : changes) {
            List<ReleaseEntry> versions = undoneBy(change);
            if (versions.isEmpty()) {
                return false;
            }
            undone.put(change.item(), versions);
        }
        Set<Long> revisions = undone.values().stream().flatMap(List::stream).map(ReleaseEntry::revision)
                .collect(Collectors.toSet());
        long oldest = Collections.min(revisions);
        return items.lastChanged(changes.getFirst().item().namespace())
                .filter(item -> items.findLast(item).orElseThrow().revision() >= oldest)
                .allMatch(item -> recent(item).filter(one -> one.isPromotion() && revisions.contains(one.revision()))
                        .allMatch(undone.getOrDefault(item, List.of())::contains));
    }

    private Stream<ReleaseEntry> recent(ItemKey item) {
        return items.history(item, Long.MAX_VALUE, ConfigReleases.MAX_HISTORY).versions().stream()
                .filter(one -> one.action() != ReleaseEntry.Action.STAGED)
                .takeWhile(one -> one.publishedAt().isAfter(now.minus(MAX_AGE)));
    }

    /** Returns the last versions of the item, if the change restores the state before them; otherwise none. */
    private List<ReleaseEntry> undoneBy(ItemChange change) {
        List<ReleaseEntry> versions = recent(change.item()).limit(MAX_VERSIONS).toList();
        ItemHistory history = new ItemHistory(items, change.item());
        for (int i = 0; i < versions.size(); i++) {
            ItemHistory.Past before = history.before(versions.get(i).version());
            Release release = before.release();
            // Any other version may itself be an undo or a kill switch, and the text before it the bad one.
            if (!before.known()
                    || !(versions.get(i).isPromotion() || items.isFirst(change.item(), versions.get(i).version()))) {
                break;
            }
            if (restores(change, release)) {
                return versions.subList(0, i + 1);
            }
        }
        return List.of();
    }

    private static boolean restores(ItemChange change, @Nullable Release state) {
        if (change instanceof ItemChange.Publish(var _, var document, var _)) {
            return state != null && state.entry().format() == document.format()
                    && state.content().equals(document.content());
        }
        return change instanceof ItemChange.Delete && (state == null
                || DefaultPlan.isEmpty(state));
    }
}
