package dev.roster.server.config;

import dev.roster.server.config.ReleaseEntry.Action;
import dev.roster.server.security.AuditContext;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What was current for an item and when, as far as its history is kept. Checks no access. */
public final class ItemHistory {

    private final ConfigView view;
    private final ItemKey item;

    /** The versions that were current and the deletions, newest first. Pruning leaves no gap among them. */
    private final List<ReleaseEntry> states;

    /**
     * An earlier state of an item.
     *
     * @param release null if the item did not exist, or if that is not known
     * @param known false if the history of that time is pruned
     */
    public record Past(@Nullable Release release, boolean known) {}

    public ItemHistory(ConfigView view, ItemKey item) {
        this.view = view;
        this.item = item;
        this.states = view.history(item, Long.MAX_VALUE, Integer.MAX_VALUE).versions().stream()
                .filter(entry -> entry.action() != Action.STAGED).toList();
    }

    /** Returns the state at a time. */
    public Past at(Instant time) {
        view.requireKnown(time);
        return newest(entry -> !entry.publishedAt().isAfter(time));
    }

    /**
     * Returns the version that was current at a time; empty if the item did not exist.
     *
     * @throws ConfigException if that is no longer known
     */
    public Optional<Release> findAt(Instant time) {
        Past past = at(time);
        if (!past.known) {
            throw ConfigException.historyPruned("The history of " + item + " no longer reaches back to " + time);
        }
        return Optional.ofNullable(past.release);
    }

    /** Returns the state that a version replaced. */
    public Past before(long version) {
        return newest(entry -> entry.version() < version);
    }

    private Past newest(Predicate<ReleaseEntry> wanted) {
        return states.stream().filter(wanted).findFirst()
                .map(entry -> new Past(view.findVersion(item, entry.version()).orElse(null), true))
                .orElseGet(() -> new Past(null, states.isEmpty() || view.isFirst(item, states.getLast().version())));
    }

    /** Returns the version or deletion with this number, or the promotion of the gray release that staged it. */
    public Optional<ReleaseEntry> publicationOf(long version) {
        return states.stream().filter(entry -> entry.version() == version
                || (entry.isPromotion() && Objects.equals(entry.restoredVersion(), version))).findFirst();
    }

    /** Returns whether a version is older than all that the history still has. */
    public boolean isPruned(long version) {
        return states.isEmpty() || version < states.getLast().version();
    }

    /** Returns the last version that was current, also if the item is deleted. */
    public Optional<ReleaseEntry> lastCurrent() {
        return states.stream().filter(entry -> entry.action() != Action.DELETED).findFirst();
    }

    /** Returns the versions that were current, newest first. Each is read when it is needed. */
    public Stream<Release> releases() {
        return states.stream().map(entry -> view.findVersion(item, entry.version()).orElse(null))
                .filter(Objects::nonNull);
    }

    /** Returns whether a version was current at some time since the given one. */
    boolean wasCurrentSince(long version, Instant time) {
        return states.stream().anyMatch(entry -> entry.version() == version)
                && states.reversed().stream().filter(entry -> entry.version() > version).findFirst()
                        .filter(successor -> successor.publishedAt().isBefore(time)).isEmpty();
    }

    /** Returns the operation that deletes all versions before one, and notes it in the audit log. No number is reused. */
    public static Operation forgetBefore(ItemKey item, long version) {
        AuditContext.note("history of " + item, "kept", "deleted before version " + version);
        return new DeleteKeys(ConfigKeys.versions(item, 1, version - 1)).withoutPrevious();
    }
}
