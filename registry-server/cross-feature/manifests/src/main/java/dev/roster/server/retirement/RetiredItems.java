package dev.roster.server.retirement;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.ConfigException;
import dev.roster.server.config.ConfigException.ReviewRequiredException;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.GitMark;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.config.git.GitFiles;
import dev.roster.server.problem.ReportedException;
import dev.roster.server.security.ApplicationName;
import dev.roster.server.security.Caller;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Deletes and brings back an application's items as an ordinary change, and explains what review or Git has kept. */
record RetiredItems(Store store, ConfigReleases releases, ChangeSets changeSets) {

    /** Deletes those that can be deleted, or asks for their review. Returns why that has failed, if it has. */
    Optional<String> delete(Caller caller, ApplicationParts parts) {
        return apply(caller, parts.name, "Retire " + parts.name.name(), deletions(parts));
    }

    private List<ItemChange> deletions(ApplicationParts parts) {
        ConfigView items = new ConfigView(store.view());
        return parts.items.stream().filter(item -> items.grayVersion(item).isEmpty())
                .flatMap(item -> items.findLast(item).filter(last -> last.action() != ReleaseEntry.Action.DELETED)
                        .stream()
                        .<ItemChange>map(
                                last -> new ItemChange.Delete(item, last.version(), "Retire " + parts.name.name())))
                .toList();
    }

    /** @return why nothing was changed, unless a change set or the repository tells that */
    private Optional<String> apply(Caller caller, ApplicationName name, String title, List<ItemChange> changes) {
        try {
            try {
                if (!changes.isEmpty()) {
                    releases.apply(caller, changes);
                }
            } catch (ReviewRequiredException e) {
                if (pending(caller, name, title)
                        .noneMatch(set -> changes.stream().allMatch(one -> set.items().contains(one.item().name())))) {
                    changeSets.create(caller, name.namespace(), new ChangeSet.About(title, null),
                            changes, true);
                }
            }
        } catch (ConfigException.FollowsGitException e) {
            return Optional.empty();
        } catch (ReportedException | InvalidArgumentException e) {
            return Optional.of("the items in " + name.namespace() + " were not changed: " + e.getMessage());
        }
        return Optional.empty();
    }

    private Stream<ChangeSet> pending(Caller caller, ApplicationName name, String title) {
        return changeSets.pending(caller, name.namespace()).stream().filter(set -> set.about().title().equals(title));
    }

    /** Returns why a retirement would not delete an item at once; empty if it would. */
    Optional<String> obstacle(Caller caller, ReadView view, ItemKey item) {
        ConfigView items = new ConfigView(view);
        if (items.grayVersion(item).isPresent()) {
            return Optional.of(remains(caller, view, item));
        }
        if (NamespaceRules.read(view, item.namespace()).reviewRequired()) {
            return Optional.of("item " + item + ": it needs review, so a change set asks for its deletion");
        }
        try {
            releases.preview(caller,
                    List.of(new ItemChange.Delete(item, items.findLast(item).orElseThrow().version(), null)), null);
            return Optional.empty();
        } catch (ConfigException.FollowsGitException e) {
            return Optional.of(remains(caller, view, item));
        } catch (ReportedException e) {
            return Optional.of("item " + item + ": " + e.getMessage());
        }
    }

    /** Explains why an item is still there after its application's retirement. */
    String remains(Caller caller, ReadView view, ItemKey item) {
        if (new ConfigView(view).grayVersion(item).isPresent()) {
            return "item " + item + ": a gray release of it is running; retire again if the item outlasts it";
        }
        List<String> files = GitFiles.files(view, item);
        return "item " + item + ": " + (files.isEmpty()
                ? changeSets.pending(caller, item.namespace()).stream()
                        .filter(set -> set.about().title().startsWith("Retire ") && set.items().contains(item.name()))
                        .findFirst()
                        .map(set -> "change set " + set.key().id() + " deletes it, once it is approved and published")
                        .orElse("it was not deleted; retire again")
                : "remove " + String.join(" and ", files) + " from the Git repository");
    }

    /** Brings back the deleted ones of some items, and explains each that is not back. */
    List<String> undelete(Caller caller, RetiredRecord record) {
        ApplicationName name = record.name();
        String title = "Bring back " + name.name();
        List<String> remaining = new ArrayList<>();
        apply(caller, name, title, undeletions(record)).ifPresent(remaining::add);
        record.items().stream().map(item -> new ItemKey(name.namespace(), new ItemName(item)))
                .filter(item -> new ConfigView(store.view()).findLast(item).isEmpty())
                .forEach(item -> remaining.add("item " + item + ": it was removed for good"));
        boolean followsGit = store.view().find(GitMark.of(name.namespace())).isPresent();
        Optional<ChangeSet> asked = pending(caller, name, title).findFirst();
        undeletions(record).forEach(change -> remaining.add("item " + change.item() + ": "
                + asked.map(
                        set -> "change set " + set.key().id() + " brings it back, once it is approved and published")
                        .orElse(followsGit ? "add its file to the Git repository again" : "undelete it separately")));
        pending(caller, name, "Retire " + name.name()).forEach(set -> remaining
                .add("change set " + set.key().id() + " in " + name.namespace()
                        + " still asks to delete its items: abandon it"));
        return remaining;
    }

    private List<ItemChange> undeletions(RetiredRecord record) {
        ConfigView items = new ConfigView(store.view());
        return record.items().stream().map(item -> new ItemKey(record.name().namespace(), new ItemName(item)))
                .flatMap(item -> items.findLast(item).filter(last -> last.action() == ReleaseEntry.Action.DELETED)
                        .stream()
                        .<ItemChange>map(last -> new ItemChange.Undelete(item, last.version(),
                                "Bring back " + record.name().name())))
                .toList();
    }
}
