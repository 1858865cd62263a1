package dev.roster.server.overview;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.roster.api.overview.ChangedValue;
import dev.roster.api.overview.VersionEffect;
import dev.roster.server.config.BadVersions;
import dev.roster.server.config.ChangedValues;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemHistory;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.store.Store;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Works out what versions have changed, and remembers it for pages that refresh. Checks no access. Thread-safe. */
public final class VersionEffects {
    /** Limit (Configuration): Characters of a document whose changed properties a timeline names. */
    private static final int MAX_DOCUMENT = 64 * 1024;

    private static final int MAX_VALUES = 3;
    private static final int MAX_UNDO_DISTANCE = 10;

    private final Store store;
    private final Cache<List<ReleaseEntry>, VersionEffect> known = Caffeine.newBuilder().maximumSize(1000)
            .executor(Runnable::run).build();

    private final Cache<Search, List<ChangedValue>> found = Caffeine.newBuilder().maximumSize(5000)
            .executor(Runnable::run).build();
    private final Cache<List<ReleaseEntry>, Boolean> undone = Caffeine.newBuilder().maximumSize(1000)
            .executor(Runnable::run).build();

    private final Cache<Search, Optional<Long>> undoes = Caffeine.newBuilder().maximumSize(5000)
            .executor(Runnable::run).build();

    private record Search(ItemKey item, ReleaseEntry version, String property) {}

    public VersionEffects(Store store) {
        this.store = store;
    }

    /** Returns nothing if the version before is pruned. */
    public Optional<VersionEffect> of(ItemKey item, long version) {
        ConfigView view = new ConfigView(store.view());
        ItemHistory.Past past = new ItemHistory(view, item).before(version);
        if (!past.known()) {
            return Optional.empty();
        }
        Release before = past.release();
        Release after = view.findVersion(item, version).orElse(null);
        Long previous = before == null ? null : before.entry().version();
        boolean small = Stream.concat(Stream.ofNullable(before), Stream.ofNullable(after))
                .allMatch(one -> one.content().length() <= MAX_DOCUMENT);
        if (small && TimelineEntry.Topic.of(item) == TimelineEntry.Topic.FLAGS) {
            return Optional.of(new VersionEffect(previous, 0, List.of(), masked(before), masked(after)));
        }
        // Routing rules are lists of objects, whose values say nothing by themselves.
        if (!small || TimelineEntry.Topic.of(item) == TimelineEntry.Topic.ROUTING || before == null || after == null) {
            return Optional.of(new VersionEffect(previous, 0, List.of(), null, null));
        }
        return Optional.of(known.get(List.of(before.entry(), after.entry()), _ -> {
            List<ChangedValues.Value> values = ChangedValues.between(before, after);
            return new VersionEffect(previous, values.size(),
                    values.stream().sorted(Comparator.comparing(one -> one.before() == null)).limit(MAX_VALUES)
                            .map(one -> new ChangedValue(one.name(), one.before(), one.after())).toList(),
                    null, null);
        }));
    }

    /**
     * Returns the first properties or flags that a version has changed, added or removed, and whose names contain a text in any
     * spelling. Returns none if the version before is pruned.
     */
    public List<ChangedValue> matching(ItemKey item, long version, String property) {
        ConfigView view = new ConfigView(store.view());
        return view.history(item, version + 1, 1).versions().stream().filter(one -> one.version() == version)
                .findFirst().map(one -> found.get(new Search(item, one, relaxed(property)), key -> search(view, key)))
                .orElse(List.of());
    }

    private static List<ChangedValue> search(ConfigView view, Search search) {
        ItemHistory.Past past = new ItemHistory(view, search.item).before(search.version.version());
        Release after = view.findVersion(search.item, search.version.version()).orElse(null);
        // Most documents lack the last word of the name, and need not be parsed.
        String word = Stream.of(search.property.split("[^\\p{L}]+")).reduce("", (_, last) -> last);
        if (!past.known() || Stream.concat(Stream.ofNullable(past.release()), Stream.ofNullable(after))
                .noneMatch(one -> relaxed(one.content()).contains(word))) {
            return List.of();
        }
        return ChangedValues.between(past.release(), after).stream()
                .filter(one -> relaxed(one.name()).contains(search.property)).limit(MAX_VALUES)
                .map(one -> new ChangedValue(one.name(), one.before(), one.after())).toList();
    }

    private static String relaxed(String text) {
        return text.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
    }

    /** Returns the latest of the few versions before a version whose change that one takes back. */
    public Optional<Long> undoneBy(ItemKey item, ReleaseEntry version) {
        return undoes.get(new Search(item, version, ""), _ -> {
            ConfigView view = new ConfigView(store.view());
            Release replaced = new ItemHistory(view, item).before(version.version()).release();
            Release next = view.findVersion(item, version.version()).orElse(null);
            if (replaced == null || next == null || replaced.content().equals(next.content())) {
                return Optional.empty();
            }
            return view.history(item, version.version(), MAX_UNDO_DISTANCE).versions().stream()
                    .filter(one -> one.action() != ReleaseEntry.Action.STAGED).map(ReleaseEntry::version)
                    .filter(earlier -> !isSwitch(item, earlier, version) && mayOverlap(item, earlier, version.version())
                            && isUndoneIn(view, item, earlier, next) && !isUndoneIn(view, item, earlier, replaced))
                    .findFirst();
        });
    }

    /** Like {@link #isUndone}, but not for a flag that was merely switched back. */
    public boolean wasUndone(ItemKey item, long version) {
        return new ConfigView(store.view()).findLast(item).filter(last -> !isSwitch(item, version, last)).isPresent()
                && isUndone(item, version);
    }

    /** Flags are switched on and off as a routine, so only a rollback or a mark tells of an undo. */
    private boolean isSwitch(ItemKey item, long earlier, ReleaseEntry later) {
        return TimelineEntry.Topic.of(item) == TimelineEntry.Topic.FLAGS
                && later.action() != ReleaseEntry.Action.ROLLED_BACK
                && !BadVersions.isMarked(store.view(), item, earlier);
    }

    /** Spares parsing the documents of versions that are known to have changed different properties. */
    private boolean mayOverlap(ItemKey item, long one, long other) {
        List<VersionEffect> both = Stream.of(one, other).flatMap(version -> of(item, version).stream())
                .filter(effect -> effect.count() > 0 && effect.count() <= MAX_VALUES).toList();
        return both.size() < 2 || both.getFirst().values().stream().anyMatch(
                value -> both.getLast().values().stream().anyMatch(same -> same.name().equals(value.name())));
    }

    /** Returns whether all that a version has changed is as it was before, apart from secrets and their logins. */
    public boolean isUndone(ItemKey item, long version) {
        ConfigView view = new ConfigView(store.view());
        if (view.findLast(item).filter(last -> last.version() > version).isEmpty()) {
            return false;
        }
        return isUndoneIn(view, item, version, view.findRelease(item).orElse(null));
    }

    private boolean isUndoneIn(ConfigView view, ItemKey item, long version, @Nullable Release current) {
        Release before = new ItemHistory(view, item).before(version).release();
        Release after = view.findVersion(item, version).orElse(null);
        if (before == null || current == null) {
            return before == null && current == null;
        }
        return before.content().equals(current.content()) || (after != null
                && Stream.of(before, after, current).allMatch(one -> one.content().length() <= MAX_DOCUMENT)
                && undone.get(List.of(before.entry(), after.entry(), current.entry()),
                        _ -> ChangedValues.areUndone(before, after, current)));
    }

    private static @Nullable String masked(@Nullable Release release) {
        return release == null ? null : SecretText.mask(release.content());
    }
}
