package dev.roster.server.overview;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.changeset.ChangeSet.PublishedDraft;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.registry.HostMaintenances;
import dev.roster.server.registry.InstanceChange;
import dev.roster.server.registry.InstanceHistory;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
/**
 * Lists the recent changes of a namespace from the features' own data in the local replica. Unlike the audit log, it
 * reveals nothing that a reader could not query anyway. Thread-safe.
 */
public final class Timeline {
    /** Maximum number of changes in a response. */
    private static final int MAX_LIMIT = 100;

    /** Similar instance changes of a service within this time are grouped. */
    private static final Duration TOGETHER = Duration.ofMinutes(1);

    private final Store store;
    private final ChangeSets changeSets;
    private final GrayReleases grayReleases;
    private final HostMaintenances hosts;
    private final InstanceHistory history;

    public Timeline(Store store, ChangeSets changeSets, GrayReleases grayReleases, HostMaintenances hosts,
            InstanceHistory history) {
        this.store = store;
        this.changeSets = changeSets;
        this.grayReleases = grayReleases;
        this.hosts = hosts;
        this.history = history;
    }

    /** Returns the last changes of what the caller may read, the newest first. */
    public List<Change> recent(Caller caller, NamespaceName namespace, int limit) {
        caller.requireSomewhere(Role.READER, namespace, null);
        InvalidArgumentException.checkRange("limit", limit, 1, MAX_LIMIT);
        List<Change> changes = new ArrayList<>();
        if (caller.rights().allowSomewhere(Role.READER, namespace, AccessScope.Kind.ITEMS)) {
            changes.addAll(ofItems(caller, namespace, limit));
            Stream.concat(grayReleases.active(caller, namespace).stream(),
                    grayReleases.lastEnded(caller, namespace, limit).stream())
                    .forEach(release -> release.timeline()
                            .forEach(event -> changes.add(new Change.OfGrayRelease(event.at(), release, event))));
        }
        if (caller.rights().allowSomewhere(Role.READER, namespace, AccessScope.Kind.SERVICES)) {
            hosts.list(caller, namespace).hosts().forEach(host -> changes.add(new Change.OfHost(host.at(), host)));
            history.latest(caller, namespace, limit).forEach(service -> changes.addAll(together(service.changes())));
        }
        return changes.stream().sorted(Comparator.comparing(Change::at).reversed()).limit(limit).toList();
    }

    /** Returns change sets and versions, without versions already covered by a change set or a gray release. */
    private List<Change> ofItems(Caller caller, NamespaceName namespace, int limit) {
        List<ChangeSet> sets = changeSets
                .list(caller, namespace, set -> set.status() == ChangeSet.Status.PUBLISHED, ChangeSets.KEPT, null)
                .sets().stream().sorted(Comparator.comparing(ChangeSet::updatedAt).reversed()).limit(limit).toList();
        List<Change> changes = new ArrayList<>();
        Set<PublishedDraft> told = new HashSet<>();
        for (ChangeSet set : sets) {
            changes.add(new Change.OfChangeSet(set.updatedAt(), set));
            told.addAll(set.published());
        }
        ConfigView view = new ConfigView(store.view());
        for (ItemKey item : view.lastChanged(namespace, one -> caller.may(Role.READER, one.place()),
                limit + told.size())) {
            view.history(item, Long.MAX_VALUE, limit).versions().stream()
                    .filter(version -> version.action() != ReleaseEntry.Action.STAGED
                            && version.action() != ReleaseEntry.Action.PROMOTED)
                    .filter(version -> !told.contains(new PublishedDraft(item.name(), version.version())))
                    .forEach(version -> changes.add(new Change.OfItem(version.publishedAt(), item, version)));
        }
        return changes;
    }

    private static List<Change> together(List<InstanceChange> newestFirst) {
        List<Change> groups = new ArrayList<>();
        List<InstanceChange> rest = new ArrayList<>(newestFirst);
        while (!rest.isEmpty()) {
            InstanceChange last = rest.getFirst();
            Predicate<InstanceChange> alike = one -> one.isLike(last) && one.at().isAfter(last.at().minus(TOGETHER));
            groups.add(new Change.OfInstances(last.at(), last,
                    (int) rest.stream().filter(alike).map(InstanceChange::key).distinct().count()));
            rest.removeIf(alike);
        }
        return groups;
    }
}
