package dev.roster.server.config.undo;

import dev.roster.server.config.BadVersions;
import dev.roster.server.config.ConfigException;
import dev.roster.server.config.ConfigException.GrayReleaseRunningException;
import dev.roster.server.config.ConfigException.InvalidDocumentException;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemHistory;
import dev.roster.server.config.ItemHistory.Past;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemUndo;
import dev.roster.server.config.ItemUndo.Note;
import dev.roster.server.config.ItemUndo.Reason;
import dev.roster.server.config.ItemUndo.Text;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.WriteRules;
import dev.roster.server.config.secret.SecretException.MisplacedSecretException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The changes that undo something, at one revision. Not thread-safe. */
final class UndoPlan {

    final List<ItemChange> changes = new ArrayList<>();
    final List<Note> conflicts = new ArrayList<>();
    final List<Note> kept = new ArrayList<>();

    /** When the oldest of the states that come back ended. */
    Instant reach = Instant.MAX;

    private final Map<ItemKey, Long> reverted = new HashMap<>();
    private final ConfigView items;
    private final Caller caller;
    final WriteRules.Judge judge;
    private final UndoOptions options;
    private final String comment;

    UndoPlan(ConfigView items, Caller caller, WriteRules.Judge judge, UndoOptions options, String comment) {
        this.items = items;
        this.caller = caller;
        this.judge = judge;
        this.options = options;
        this.comment = comment;
    }

    /** Restores an item to a time. */
    void restore(ItemKey item, Instant time) {
        OptionalLong gray = items.grayVersion(item);
        boolean grayIsLater = gray.isPresent()
                && items.getRelease(item, gray.getAsLong()).entry().publishedAt().isAfter(time);
        if (!grayIsLater && !items.findLast(item).orElseThrow().publishedAt().isAfter(time)) {
            return;
        }
        ItemUndo undo = begin(item);
        ItemHistory history = new ItemHistory(items, item);
        Past past = history.at(time);
        if (grayIsLater && !items.isRollingOut(item)) {
            undo.conflict(Reason.GRAY_RELEASE);
        } else if (past.known()) {
            undo.restore(Text.of(past.release()));
        } else {
            undo.conflict(Reason.HISTORY_PRUNED);
        }
        reach = time;
        end(item, undo, history, past.release(), grayIsLater);
    }

    /** Reverts versions of an item, the newest first. One that was staged counts from its promotion, if it had one. */
    void revert(ItemKey item, List<Long> versions) {
        ItemUndo undo = begin(item);
        ItemHistory history = new ItemHistory(items, item);
        Release earliest = null;
        boolean staged = false;
        for (long version : versions) {
            ReleaseEntry published = history.publicationOf(version).orElse(null);
            Past before = published == null
                    ? new Past(null, !history.isPruned(version))
                    : history.before(published.version());
            if (!before.known()) {
                undo.conflict(Reason.HISTORY_PRUNED);
            } else if (published != null) {
                earliest = before.release();
                reverted.putIfAbsent(item, published.version());
                undo.revert(Text.of(earliest), Text.of(items.findVersion(item, published.version()).orElse(null)));
                reach = published.publishedAt().isBefore(reach) ? published.publishedAt() : reach;
            } else if (items.grayVersion(item).equals(OptionalLong.of(version))) {
                staged = true;
                if (!items.isRollingOut(item)) {
                    undo.conflict(Reason.GRAY_RELEASE);
                }
            }
        }
        end(item, undo, history, earliest, staged);
    }

    /** Returns the operations that mark the versions which a merge undoes. The history shows a rollback by itself. */
    List<Operation> marks(ReadView view) {
        return changes.stream().filter(ItemChange.Repair.class::isInstance).map(ItemChange::item)
                .flatMap(item -> Stream.ofNullable(reverted.get(item))
                        .flatMap(version -> BadVersions.mark(view, item, version, BadVersions.Reason.UNDONE).stream()))
                .toList();
    }

    private ItemUndo begin(ItemKey item) {
        caller.require(Role.READER, item.place());
        Long seen = options.revision();
        items.findLast(item).filter(last -> seen != null && last.revision() > seen).ifPresent(last -> {
            throw ConfigException.undoConflict("Item " + item + " was changed by " + last.publishedBy()
                    + " after the preview. Nothing was undone: preview again");
        });
        return new ItemUndo(item, items.findRelease(item).orElse(null), options.forItems(),
                text -> isValid(item, text));
    }

    private boolean isValid(ItemKey item, Text text) {
        try {
            judge.require(repair(item, text));
            return true;
        } catch (InvalidDocumentException | MisplacedSecretException e) {
            return false;
        } catch (GrayReleaseRunningException e) {
            // It is listed as a conflict of its own.
            return true;
        }
    }

    /**
     * Adds the change of an item, if it needs one.
     *
     * @param target the version that the text may be equal to
     * @param staged whether the version of a running gray release is undone too
     */
    private void end(ItemKey item, ItemUndo undo, ItemHistory history, @Nullable Release target, boolean staged) {
        Optional<Release> last = history.lastCurrent().flatMap(entry -> items.findVersion(item, entry.version()));
        Release current = items.findRelease(item).orElse(null);
        undo.finish(items);
        Text text = undo.text();
        // A rollback, which may be drafted for review, keeps what these options take back.
        boolean plain = !options.restoreSecrets() && !options.enableFlags();
        if (!Objects.equals(text, Text.of(current))) {
            Long version = items.findLast(item).orElseThrow().version();
            if (items.grayVersion(item).isPresent() && !items.isRollingOut(item)) {
                undo.conflict(Reason.GRAY_RELEASE);
            } else if (text == null) {
                changes.add(new ItemChange.Delete(item, version, comment));
            } else if (plain && current != null && target != null && text.equals(Text.of(target))) {
                changes.add(new ItemChange.RollBack(item, version, target.entry().version(), comment));
            } else if (plain && current == null && text.equals(Text.of(last.orElse(null)))) {
                changes.add(new ItemChange.Undelete(item, version, comment));
            } else {
                changes.add(repair(item, text));
            }
        } else if (staged && current != null && items.isRollingOut(item)) {
            changes.add(new ItemChange.RollBack(item, current.entry().version(), current.entry().version(), comment));
        }
        conflicts.addAll(undo.conflicts());
        kept.addAll(undo.kept());
    }

    private ItemChange repair(ItemKey item, Text text) {
        return new ItemChange.Repair(item, new Publication(text.format(), text.content(), comment, false),
                items.findRelease(item).<Expectation>map(current -> new Expectation.Version(current.entry().version()))
                        .orElseGet(Expectation.Absent::new));
    }
}
