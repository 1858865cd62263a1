package dev.roster.server.config.undo;

import dev.roster.api.config.UndoRequest;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ChangePlan;
import dev.roster.server.config.ConfigException;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.Emergency;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemDifference;
import dev.roster.server.config.ItemHistory;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.ItemUndo;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.Release;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.changeset.ChangeSet.About;
import dev.roster.server.config.changeset.ChangeSet.PublishedDraft;
import dev.roster.server.config.changeset.ChangeSetKey;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.config.reference.SecretChange;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.ApplicationItems;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Undoes changes in one transaction. Where review is required and there is no emergency, it requests the review of a change
 * set instead. Thread-safe; blocks on the store.
 */
public final class Undos {

    private static final int MAX_NAMED = 3;

    private final Store store;
    private final ConfigReleases releases;
    private final ChangeSets changeSets;
    private final InstantSource clock;

    public Undos(Store store, ConfigReleases releases, ChangeSets changeSets, InstantSource clock) {
        this.store = store;
        this.releases = releases;
        this.changeSets = changeSets;
        this.clock = clock;
    }

    /** Reverts what a change set has published. */
    public Undone revert(Caller caller, ChangeSetKey key, UndoOptions options) {
        return undo(caller, key.namespace(), "Revert change set " + key.id(), options, (_, plan) -> {
            ChangeSet set = changeSets.get(caller, key);
            SecretChange secret = set.about().secret();
            if (secret != null) {
                throw new InvalidArgumentException("changeSet", key.id(),
                        "one that has changed items. To put back the previous value of "
                                + secret.name() + ", use 'roster secrets revert' or the console's page of secrets");
            }
            if (set.published().isEmpty()) {
                throw new InvalidArgumentException("changeSet", key.id(), "one that has published something");
            }
            set.published().reversed().stream()
                    .collect(Collectors.groupingBy(PublishedDraft::item, TreeMap::new,
                            Collectors.mapping(PublishedDraft::version, Collectors.toList())))
                    .forEach((item, versions) -> plan.revert(new ItemKey(key.namespace(), item), versions));
        });
    }

    /** Reverts what some versions have changed, and keeps what later ones did to other properties. */
    public Undone revert(Caller caller, NamespaceName namespace, Map<String, List<Long>> versions,
            UndoOptions options) {
        if (versions.values().stream().anyMatch(
                numbers -> numbers == null || numbers.isEmpty() || numbers.stream().anyMatch(Objects::isNull))) {
            throw new InvalidArgumentException("versions", null, "a list of version numbers for each item");
        }
        int count = versions.values().stream().mapToInt(List::size).sum();
        InvalidArgumentException.checkRange("versions", count, 1, UndoRequest.MAX_VERSIONS);
        Map.Entry<String, List<Long>> first = versions.entrySet().iterator().next();
        String title = count > 1
                ? "Undo " + count + " changes"
                : "Undo version " + first.getValue().getFirst() + " of " + first.getKey();
        return undo(caller, namespace, title, options,
                (view, plan) -> new TreeMap<>(versions).forEach((name, numbers) -> {
                    ItemKey item = new ItemKey(namespace, new ItemName(name));
                    caller.require(Role.READER, item.place());
                    for (long version : numbers) {
                        if (new ConfigView(view).history(item, version + 1, 1).versions().stream()
                                .noneMatch(one -> one.version() == version)) {
                            throw new InvalidArgumentException("versions", version,
                                    "one in the history of item " + item);
                        }
                    }
                    plan.revert(item, numbers.stream().distinct().sorted(Comparator.reverseOrder()).toList());
                }));
    }

    /** Returns the versions of other items that one transaction has published with a version, such as an import or a commit. */
    public SortedMap<String, Long> companions(Caller caller, ItemKey item, long version) {
        ConfigView view = new ConfigView(store.view());
        SortedMap<String, Long> found = new TreeMap<>();
        new ItemHistory(view, item).publicationOf(version).ifPresent(own -> view.lastChanged(item.namespace())
                .takeWhile(other -> view.findLast(other).orElseThrow().revision() >= own.revision())
                .filter(other -> !other.equals(item) && caller.may(Role.READER, other.place()))
                .flatMap(other -> view.history(other, Long.MAX_VALUE, Integer.MAX_VALUE).versions().stream()
                        .filter(one -> one.revision() == own.revision()).map(one -> Map.entry(other, one)))
                .limit(UndoRequest.MAX_VERSIONS)
                .forEach(one -> found.put(one.getKey().name().value(), one.getValue().version())));
        return found;
    }

    /**
     * Reverts the current versions of items for the server itself, as a namespace's policy has chosen. Where review is
     * required, the undo is reviewed afterwards.
     *
     * @param revision at which all of them were published
     * @return the secrets, logins and disabled flags that it has kept
     * @throws ConfigException if one has changed since, or anything else would have to stay
     */
    public List<String> revertAutomatically(Caller server, List<ItemKey> items, long revision, String reason) {
        ReadView view = Outcome.await(store.linearizableView());
        ConfigView config = new ConfigView(view);
        UndoPlan plan = new UndoPlan(config, server, releases.judge(view, server),
                new UndoOptions(false, revision, null, false, false, reason, null), reason);
        items.forEach(item -> plan.revert(item, List.of(config.getRelease(item).entry().version())));
        List<ItemUndo.Note> blocking = plan.conflicts.stream()
                .filter(one -> one.reason() != ItemUndo.Reason.SECRET || one.name() == null).toList();
        if (!blocking.isEmpty()) {
            throw ConfigException.undoConflict("A user has to decide about " + named(blocking));
        }
        if (plan.changes.isEmpty()) {
            throw ConfigException.undoConflict(
                    "It changed only secrets, their logins or disabled flags, which an undo keeps");
        }
        if (plan.changes.stream().anyMatch(ItemChange.Delete.class::isInstance)) {
            throw ConfigException.undoConflict("It created an item, which an undo would delete");
        }
        ChangePlan changes = new ChangePlan(server, plan.changes, List.of(), _ -> List.of(),
                ChangePlan.Size.PARTS)
                .reviewedAfterwards(NamespaceRules.read(view, items.getFirst().namespace()).reviewRequired()
                        ? new Emergency(server.name(), reason, 0)
                        : null);
        var _ = releases.commit(_ -> changes);
        return Stream.concat(plan.kept.stream(), plan.conflicts.stream())
                .flatMap(one -> Stream.ofNullable(one.name())).distinct().toList();
    }

    /**
     * Restores items to a time. Those that were created since are deleted.
     *
     * @param application the one whose items, flags and routing rules are restored; null for the whole namespace
     */
    public Undone restore(Caller caller, NamespaceName namespace, @Nullable String application, Instant time,
            UndoOptions options) {
        if (time.isAfter(clock.instant())) {
            throw new InvalidArgumentException("at", time, "a time in the past; it is now " + clock.instant());
        }
        if (application == null) {
            caller.require(Role.READER, AccessScope.every(Kind.ITEMS, namespace));
        } else if (!ItemName.isValid(application)) {
            throw new InvalidArgumentException("application", application, "the name of an application");
        }
        String title = "Restore " + Objects.requireNonNullElse(application, namespace.value()) + " to " + time;
        return undo(caller, namespace, title, options, (view, plan) -> {
            Predicate<ItemKey> wanted = item -> application == null
                    || ApplicationItems.belongs(item.name().value(), application,
                            name -> ApplicationItems.isApplication(view, namespace, name));
            ConfigView items = new ConfigView(view);
            items.requireKnown(time);
            List<ItemKey> all = Stream.concat(items.itemKeys(namespace, null, wanted, Integer.MAX_VALUE).stream(),
                    items.deletedItems(namespace, "", null, wanted, Integer.MAX_VALUE - 1).items().stream()
                            .map(ConfigView.ItemPage.Entry::item))
                    .sorted(Comparator.comparing(ItemKey::name)).toList();
            if (application != null && all.isEmpty()) {
                caller.require(Role.READER, AccessScope.of(Kind.ITEMS, namespace, application));
                throw new InvalidArgumentException("application", application,
                        "one that has items in namespace " + namespace);
            }
            all.forEach(item -> plan.restore(item, time));
        });
    }

    private Undone undo(Caller caller, NamespaceName namespace, String title, UndoOptions options,
            BiConsumer<ReadView, UndoPlan> planner) {
        caller.requireSomewhere(Role.EDITOR, namespace, Kind.ITEMS);
        ReadView view = Outcome.await(store.linearizableView());
        UndoPlan plan = new UndoPlan(new ConfigView(view), caller, releases.judge(view, caller), options,
                Objects.requireNonNullElse(options.comment(), title));
        planner.accept(view, plan);
        Emergency emergency = Emergency.toUndo(caller, namespace,
                plan.changes.stream().map(change -> change.item().place()).toList(), options.emergency());
        if (!options.preview() && options.conflicts() == null && !plan.conflicts.isEmpty()) {
            throw conflicting(plan.conflicts);
        }
        if (plan.changes.isEmpty()) {
            auditNothing();
            return new Undone(view.revision().value(), false, null, List.of(), plan.conflicts, plan.kept);
        }
        if (emergency == null && NamespaceRules.read(view, namespace).reviewRequired()) {
            return propose(view, caller, namespace, new About(title, options.comment()), plan, options.preview());
        }
        if (emergency != null) {
            emergency.requireRecent(plan.reach, clock.instant());
        }
        ChangePlan changes = new ChangePlan(caller, plan.changes, List.of(), _ -> plan.marks(view),
                ChangePlan.Size.PARTS)
                .reviewedAfterwards(emergency);
        List<Release> made = options.preview()
                ? releases.preview(plan.judge, changes)
                : releases.commit(_ -> changes).stream().map(ConfigReleases.Published::release).toList();
        return new Undone(options.preview() ? view.revision().value() : made.getFirst().entry().revision(), false, null,
                differences(view, made, true), plan.conflicts, plan.kept);
    }

    private Undone propose(ReadView view, Caller caller, NamespaceName namespace, About about, UndoPlan plan,
            boolean preview) {
        if (plan.changes.size() > ChangePlan.MAX_CHANGES) {
            throw new InvalidArgumentException("application", plan.changes.size() + " items", "an undo of at most "
                    + ChangePlan.MAX_CHANGES
                    + " items under review. Restore one application at a time, or declare an emergency");
        }
        var _ = changeSets.preview(view, caller, namespace, plan.changes);
        List<Release> approved = releases.previewApproved(caller, view, plan.changes);
        Long id = null;
        if (!preview) {
            Optional<ChangeSet> requested = changeSets.findRequested(caller, namespace, about.title(), plan.changes);
            requested.ifPresent(_ -> auditNothing());
            id = requested.orElseGet(() -> changeSets.create(caller, namespace, about, plan.changes, true)).key().id();
        }
        return new Undone((preview ? view : store.view()).revision().value(), true, id,
                differences(view, approved, false), plan.conflicts, plan.kept);
    }

    /** A request that changes nothing must not be recorded as an undo. */
    private static void auditNothing() {
        AuditContext.preview("config.preview-undo");
    }

    private static List<ItemDifference> differences(ReadView before, List<Release> versions, boolean immediate) {
        return versions.stream().map(next -> ItemDifference.of(before, next, immediate)).toList();
    }

    private static String named(List<ItemUndo.Note> conflicts) {
        return conflicts.stream().limit(MAX_NAMED)
                .map(one -> (one.name() == null ? "" : one.name() + " in ") + one.item() + " ("
                        + one.reason().name().toLowerCase(Locale.ROOT).replace('_', ' ') + ")")
                .collect(Collectors.joining(", "))
                + (conflicts.size() > MAX_NAMED ? " and " + (conflicts.size() - MAX_NAMED) + " more" : "");
    }

    private static ConfigException conflicting(List<ItemUndo.Note> conflicts) {
        return ConfigException.undoConflict("Nothing was undone, because of conflicts: " + named(conflicts)
                + ". A preview lists them. "
                + (conflicts.stream().anyMatch(one -> one.reason() == ItemUndo.Reason.GRAY_RELEASE)
                        ? "Abort the gray release, or set conflicts to keep"
                        : "Set conflicts to keep or overwrite"));
    }
}
