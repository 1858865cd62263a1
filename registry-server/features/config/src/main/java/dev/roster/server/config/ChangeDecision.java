package dev.roster.server.config;

import dev.roster.internal.Sha256;
import dev.roster.server.config.ConfigException.GrayReleaseRunningException;
import dev.roster.server.config.ConfigException.ItemNotFoundException;
import dev.roster.server.config.ConfigException.VersionMismatchException;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemUndo.Note;
import dev.roster.server.config.ItemUndo.Reason;
import dev.roster.server.config.ItemUndo.Text;
import dev.roster.server.config.ReleaseEntry.Action;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.ReferenceRules;
import dev.roster.server.config.secret.ReferenceValues;
import dev.roster.server.config.secret.SecretPlace;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.security.AuditContext;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Numbers;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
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
 * @param stops those of a flag set, null if they stay as they are
 * @param kept the flags and secrets that differ from the requested text
 * @param marking asks {@link PastSecrets} to encrypt earlier versions, null if no property becomes secret
 */
record ChangeDecision(ItemState state, ReleaseEntry entry, Action requested, String content, List<Compare> compares,
        List<Operation> forgotten, @Nullable ReferenceValues values, @Nullable FlagStops stops, List<Note> kept,
        @Nullable Operation marking) {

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
            case ItemChange.Publish(var _, var document, var expected) -> publish(view, state, document, expected);
            case ItemChange.Repair(var _, var document, var expected) -> publish(view, state, document, expected);
            case ItemChange.RollBack rollBack -> rollBack(view, state, rollBack);
            case ItemChange.Delete delete -> delete(state, delete);
            case ItemChange.Undelete undelete -> undelete(view, state, undelete);
            case ItemChange.Stage stage -> stage(state, stage);
            case ItemChange.Promote promote -> promote(view, state, promote);
        };
        Next next = rollout != null && rollout.stages(change) ? staged(view, state.item(), requested) : requested;
        SecretPlace place = new SecretPlace(state.item().namespace(), state.item().name().value());
        // A rollback that keeps something has a new text, whose secrets need the same check as any other.
        boolean written = next.restored == null || !next.kept.isEmpty();
        SecretVault.Sealed sealed = written
                ? vault.seal(view, place, next.format, next.content)
                : vault.reseal(view, place, next.format, next.content);

        ReleaseEntry entry = new ReleaseEntry(
                Numbers.after(view,
                        state.lastVersion() == 0 ? DeletedItems.versionFloor(view, state.item()) : state.lastVersion())
                        + (state.needsBase(next.action) ? 1 : 0),
                next.action,
                next.format,
                Sha256.hex(sealed.content()),
                next.restored, next.comment, now, author, ReleaseEntry.NOT_YET);
        List<Compare> compares = new ArrayList<>(sealed.compares());
        compares.add(Numbers.unchanged(view));
        ReferenceRules.Decision referenced = references.decide(place, next.format, next.content,
                next.action == Action.STAGED ? ReferenceValues.Use.STAGED : ReferenceValues.Use.CURRENT, now);
        compares.addAll(referenced.compares());
        FlagStops stops = next.action == Action.STAGED || !FlagStops.isSet(state.item())
                ? null
                : FlagStops.of(view, state.item()).after(entry, next.content,
                        change instanceof ItemChange.Publish publish
                                && !(publish.expected() instanceof Expectation.Version));
        return new ChangeDecision(state, entry, requested.action, sealed.content(), compares,
                Pruning.operations(view, state, entry),
                referenced.values(), stops, requested.kept,
                PastSecrets.request(view, state.item(), entry, sealed.content()).orElse(null));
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
                requested, content, compares, forgotten, values, stops, kept, marking);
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
            @Nullable String comment, List<Note> kept) {
        Next(Action action, DocumentFormat format, String content, @Nullable Long restored, @Nullable String comment) {
            this(action, format, content, restored, comment, List.of());
        }
    }

    private static Next publish(ReadView view, ItemState state, Publication publication, Expectation expected) {
        check(expected, state.item(), state.current());
        if (expected instanceof Expectation.Version || expected instanceof Expectation.Absent) {
            return new Next(Action.PUBLISHED, publication.format(), publication.content(), null, publication.comment());
        }
        FlagStops stops = FlagStops.of(view, state.item());
        List<String> killed = stops.enabledByFile(publication.content(), state.current() == null);
        return new Next(Action.PUBLISHED, publication.format(), stops.keepDisabled(publication.content(), killed), null,
                publication.comment(),
                killed.stream().map(flag -> new Note(state.item().name(), flag, Reason.DISABLED_FLAG)).toList());
    }

    private static Next rollBack(ReadView view, ItemState state, ItemChange.RollBack change) {
        checkExisting(change.expectedVersion(), state);
        return rolledBack(view, state.item(), change.toVersion(), change.options(), change.comment());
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
            throw ConfigException.versionRequired(state.item(), deletion);
        }
        if (expected != deletion) {
            throw new VersionMismatchException(state.item(), deletion);
        }
        ReleaseEntry last = new ItemHistory(new ConfigView(view), state.item()).lastCurrent()
                .orElseThrow(() -> ConfigException.noVersion(state.item(), deletion));
        return rolledBack(view, state.item(), last.version(), ItemUndo.Options.NONE, change.comment());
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
        if (PendingChange.find(view, state.item()).filter(PendingChange::deletes).isPresent()) {
            return new Next(Action.DELETED, current.format(), "", change.staged(), change.comment());
        }
        Release staged = new ConfigView(view).getRelease(state.item(), change.staged());
        return new Next(Action.PROMOTED, staged.entry().format(), staged.content(), change.staged(), change.comment());
    }

    private static Next rolledBack(ReadView view, ItemKey item, long version, ItemUndo.Options options,
            @Nullable String comment) {
        ConfigView items = new ConfigView(view);
        Release current = items.findRelease(item).orElse(null);
        ItemUndo undo = ItemUndo.rollingBack(items, items.getRelease(item, version), options);
        Text text = undo.text();
        List<Note> kept = Stream.concat(undo.kept().stream(), undo.conflicts().stream()).distinct().toList();
        if (text == null || kept.stream().anyMatch(note -> note.name() == null)) {
            throw ConfigException.undoConflict("Version " + version + " of " + item
                    + " has other secrets, and the current ones cannot be kept in it."
                    + " To bring back its secrets too, use --restore-secrets, or restoreSecrets in the API");
        }
        if (!kept.isEmpty() && text.equals(Text.of(current))) {
            throw ConfigException.undoConflict(
                    "Version " + version + " of " + item + " differs only in secrets or disabled flags, such as "
                            + kept.getFirst().name()
                            + ", which a rollback keeps. To take them back, use --restore-secrets or --enable-flags,"
                            + " or restoreSecrets or enableFlags in the API");
        }
        // The version may predate the startup check.
        Publication.requireStart(text.format(), text.content());
        return new Next(Action.ROLLED_BACK, text.format(), text.content(), version, comment, kept);
    }

    private static void check(Expectation expected, ItemKey item, @Nullable ReleaseEntry current) {
        switch (expected) {
            case Expectation.Unstated() -> {
                if (current != null) {
                    throw ConfigException.versionRequired(item, current.version());
                }
            }
            case Expectation.Absent() -> {
                if (current != null) {
                    throw new VersionMismatchException(item, current.version());
                }
            }
            case Expectation.Unread(long number) ->
                check(number == 0 ? new Expectation.Absent() : new Expectation.Version(number), item, current);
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
