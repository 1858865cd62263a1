package dev.roster.server.config;

import dev.roster.server.config.ConfigException.GrayReleaseRunningException;
import dev.roster.server.config.ConfigException.ItemNotFoundException;
import dev.roster.server.config.ConfigException.VersionMismatchException;
import dev.roster.server.config.ConfigException.VersionNotFoundException;
import dev.roster.server.config.ConfigException.VersionRequiredException;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ReleaseEntry.Action;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.ReferenceRules;
import dev.roster.server.config.secret.ReferenceValues;
import dev.roster.server.config.secret.SecretPlace;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.platform.Sha256;
import dev.roster.server.security.AuditContext;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.RestoreMark;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a change to one item, computed from its current state.
 *
 * @param state the item as it was
 * @param entry the new version
 * @param requested the action that was asked for, which the default plan may have staged instead
 * @param content its document with secrets encrypted, empty for a deletion
 * @param compares preconditions in addition to the item being unchanged
 * @param forgotten operations that delete versions beyond the retention policy
 * @param values those of the item's references, null if they stay as they are
 */
record ChangeDecision(ItemState state, ReleaseEntry entry, Action requested, String content, List<Compare> compares,
        List<Operation> forgotten, @Nullable ReferenceValues values) {

    /**
     * Decides a change.
     *
     * @param author user name recorded as the author
     * @param rollout null for a change that is only validated
     * @throws ConfigException if the item's state does not match the change's expectation
     */
    static ChangeDecision of(ReadView view, ItemChange change, String author, Instant now, SecretVault vault,
            ReferenceRules references,
            @Nullable DefaultPlan rollout) {
        ItemState state = ItemState.read(view, change.item());
        if (state.hasGrayRelease() && !(change instanceof ItemChange.Promote)
                && (rollout == null || !rollout.supersedes(change))) {
            throw new GrayReleaseRunningException(change.item());
        }
        Next requested = switch (change) {
            case ItemChange.Publish(var _, var document, var expected) -> publish(state, document, expected);
            case ItemChange.Repair(var _, var document, var expected) -> publish(state, document, expected);
            case ItemChange.RollBack rollBack -> rollBack(view, state, rollBack);
            case ItemChange.Delete delete -> delete(state, delete);
            case ItemChange.Undelete undelete -> undelete(view, state, undelete);
            case ItemChange.Stage stage -> stage(state, stage);
            case ItemChange.Promote promote -> promote(view, state, promote);
        };
        Next next = rollout != null && rollout.stages(change) ? staged(view, state.item(), requested) : requested;
        SecretPlace place = new SecretPlace(state.item().namespace(), state.item().name().value());
        boolean written = next.restored == null;
        SecretVault.Sealed sealed = written
                ? vault.seal(view, place, next.format, next.content)
                : vault.reseal(view, place, next.format, next.content);
        RestoreMark restore = RestoreMark.read(view);
        ReleaseEntry entry = new ReleaseEntry(
                Math.max(state.lastVersion(), restore.versionFloor()) + (state.needsBase(next.action) ? 2 : 1),
                next.action,
                next.format,
                Sha256.hex(sealed.content()),
                next.restored, next.comment, now, author, ReleaseEntry.NOT_YET);
        List<Compare> compares = new ArrayList<>(sealed.compares());
        compares.add(restore.unchanged());
        ReferenceRules.Decision referenced = references.decide(place, next.format, next.content,
                next.action == Action.STAGED ? ReferenceValues.Use.STAGED : ReferenceValues.Use.CURRENT, now);
        compares.addAll(referenced.compares());
        return new ChangeDecision(state, entry, requested.action, sealed.content(), compares,
                Pruning.operations(view, state, entry, restore), referenced.values());
    }

    /** Notes the change in the audit log. */
    void note() {
        ReleaseEntry before = state.current();
        AuditContext.note("item " + state.item(), before == null ? "none" : describe(before), describe(entry));
    }

    private static String describe(ReleaseEntry entry) {
        return entry.action() == Action.DELETED
                ? "version " + entry.version() + ", deleted"
                : "version " + entry.version() + ", sha256 " + entry.contentHash();
    }

    /** Returns the bytes that count against {@link ChangePlan#MAX_CONTENT_BYTES}. */
    int weight() {
        return ChangePlan.weight(content, entry.comment()) + (values == null ? 0 : values.toValue().size());
    }

    /** Returns the change in the namespace's item count: 1, 0 or -1. */
    int growth() {
        return (entry.action() == Action.DELETED ? 0 : 1) - (state.current() == null ? 0 : 1);
    }

    ChangeDecision withComment(String comment) {
        return new ChangeDecision(state,
                new ReleaseEntry(entry.version(), entry.action(), entry.format(), entry.contentHash(),
                        entry.restoredVersion(), comment, entry.publishedAt(), entry.publishedBy(), entry.revision()),
                requested, content, compares, forgotten, values);
    }

    /** Returns the version as all clients get it in the end, for a preview and for Git. */
    Release outcome() {
        return new Release(state.item(),
                new ReleaseEntry(entry.version(), requested, entry.format(), entry.contentHash(),
                        entry.restoredVersion(), entry.comment(), entry.publishedAt(), entry.publishedBy(),
                        entry.revision()),
                requested == Action.DELETED ? "" : content);
    }

    private record Next(Action action, DocumentFormat format, String content, @Nullable Long restored,
            @Nullable String comment) {}

    private static Next publish(ItemState state, Publication publication, Expectation expected) {
        check(expected, state.item(), state.current());
        return new Next(Action.PUBLISHED, publication.format(), publication.content(), null, publication.comment());
    }

    private static Next rollBack(ReadView view, ItemState state, ItemChange.RollBack change) {
        checkExisting(change.expectedVersion(), state);
        return restored(view, state.item(), change.toVersion(), Action.ROLLED_BACK, change.comment());
    }

    private static Next delete(ItemState state, ItemChange.Delete change) {
        ReleaseEntry last = checkExisting(change.expectedVersion(), state);
        return new Next(Action.DELETED, last.format(), "", null, change.comment());
    }

    private static Next undelete(ReadView view, ItemState state, ItemChange.Undelete change) {
        ReleaseEntry current = state.current();
        if (current != null) {
            throw new VersionMismatchException(state.item(), current.version());
        }
        long deletion = state.lastVersion();
        if (deletion == 0) {
            throw new ItemNotFoundException(state.item());
        }
        Long expected = change.expectedVersion();
        if (expected == null) {
            throw new VersionRequiredException(state.item(), deletion);
        }
        if (expected != deletion) {
            throw new VersionMismatchException(state.item(), deletion);
        }
        ReleaseEntry last = new ItemHistory(new ConfigView(view), state.item()).lastCurrent()
                .orElseThrow(() -> new VersionNotFoundException(state.item(), deletion));
        return restored(view, state.item(), last.version(), Action.ROLLED_BACK, change.comment());
    }

    private static Next stage(ItemState state, ItemChange.Stage change) {
        checkExisting(change.expectedVersion(), state);
        Publication publication = change.publication();
        return new Next(Action.STAGED, publication.format(), publication.content(), null, publication.comment());
    }

    /** A deletion is tried as an empty document, where that has the same effect. Otherwise it only waits for its group. */
    private static Next staged(ReadView view, ItemKey item, Next requested) {
        String content = requested.action == Action.DELETED
                ? DefaultPlan.emptyDocument(item, requested.format)
                        .orElseGet(() -> new ConfigView(view).getRelease(item).content())
                : requested.content;
        return new Next(Action.STAGED, requested.format, content, null, requested.comment);
    }

    private static Next promote(ReadView view, ItemState state, ItemChange.Promote change) {
        ReleaseEntry current = checkExisting(change.expectedVersion(), state);
        return PendingChange.find(view, state.item()).filter(PendingChange::deletes).isPresent()
                ? new Next(Action.DELETED, current.format(), "", change.staged(), change.comment())
                : restored(view, state.item(), change.staged(), Action.PROMOTED, change.comment());
    }

    private static Next restored(ReadView view, ItemKey item, long version, Action action, @Nullable String comment) {
        Release release = new ConfigView(view).findVersion(item, version)
                .orElseThrow(() -> new VersionNotFoundException(item, version));
        if (action == Action.ROLLED_BACK) {
            // The version may predate the startup check.
            Publication.requireStart(release.entry().format(), release.content());
        }
        return new Next(action, release.entry().format(), release.content(), version, comment);
    }

    private static void check(Expectation expected, ItemKey item, @Nullable ReleaseEntry current) {
        switch (expected) {
            case Expectation.Unstated() -> {
                if (current != null) {
                    throw new VersionRequiredException(item, current.version());
                }
            }
            case Expectation.Absent() -> {
                if (current != null) {
                    throw new VersionMismatchException(item, current.version());
                }
            }
            case Expectation.Version(long number) -> {
                if (current == null || current.version() != number) {
                    throw new VersionMismatchException(item, current == null ? null : current.version());
                }
            }
        }
    }

    private static ReleaseEntry checkExisting(@Nullable Long expected, ItemState state) {
        ReleaseEntry current = state.current();
        if (current == null) {
            throw new ItemNotFoundException(state.item());
        }
        check(expected == null ? new Expectation.Unstated() : new Expectation.Version(expected), state.item(), current);
        return current;
    }
}
