package dev.roster.server.notification;

import dev.roster.server.config.Emergencies;
import dev.roster.server.config.Emergency;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.NewVersion;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.changeset.ChangeSetKey;
import dev.roster.server.config.changeset.ReviewRequests;
import dev.roster.server.config.gray.GrayChanges;
import dev.roster.server.config.gray.GrayRelease;
import dev.roster.server.config.gray.GrayRelease.GrayEvent;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyRange;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives publications, gray release rollbacks, review requests and emergencies from store changes. */
final class ConfigEvents {
    /** Maximum number of items of a change set that are named. */
    private static final int MAX_ITEMS = 20;

    private ConfigEvents() {}

    static List<KeyRange> ranges() {
        return List.of(ReviewRequests.range(), GrayChanges.ended(), Emergencies.range(), NewVersion.range());
    }

    static Optional<Event> decode(long revision, KeyEvent event) {
        return ReviewRequests.decode(event).map(set -> review(revision, set)).or(() -> GrayChanges.decodeEnd(event)
                .filter(release -> release.status() != GrayRelease.Status.PROMOTED && !endsWithAnother(release))
                .map(release -> rollback(revision, release)))
                .or(() -> Emergencies.decode(event).map(one -> emergency(revision, one)));
    }

    /** Returns one event for the versions that a revision has put into effect in a namespace. */
    static Stream<Event> publications(long revision, List<KeyEvent> events) {
        return events.stream().flatMap(event -> NewVersion.decode(event).stream())
                .filter(one -> one.entry().action() != ReleaseEntry.Action.STAGED)
                .collect(Collectors.groupingBy(one -> one.item().namespace())).values().stream().map(versions -> {
                    ItemKey item = versions.getFirst().item();
                    ReleaseEntry first = versions.getFirst().entry();
                    String action = first.action().name().toLowerCase(Locale.ROOT);
                    return new Event(EventType.CONFIG_PUBLISHED, item.namespace(), item.name().value(), revision,
                            first.publishedAt(),
                            first.publishedBy() + " " + action.replace('_', ' ') + " " + item.name() + " (version "
                                    + first.version() + ")"
                                    + (versions.size() > 1 ? " and changed " + (versions.size() - 1) + " more" : "")
                                    + " in " + item.namespace() + ".",
                            "configs/" + item.name() + "/history",
                            Map.of("item", item.name().value(), "version", first.version(), "action", action, "by",
                                    first.publishedBy(), "itemCount",
                                    versions.size(), "items",
                                    versions.stream().limit(MAX_ITEMS).map(one -> one.item().name().value()).toList()));
                });
    }

    /** One event for a change that fails is enough, however many items it has. */
    private static boolean endsWithAnother(GrayRelease release) {
        return release.status() == GrayRelease.Status.ABORTED
                && release.timeline().getLast().by().equals(GrayEvent.AUTOMATIC);
    }

    private static Event emergency(long revision, Emergencies.Unreviewed one) {
        String item = one.item().name().value();
        Emergency emergency = one.emergency();
        return new Event(EventType.EMERGENCY_PUBLISHED, one.item().namespace(), item, revision, one.at(),
                emergency.by() + " changed " + item + " in " + one.item().namespace() + " without review: "
                        + emergency.reason(),
                "changes",
                Map.of("item", item, "version", one.version(), "by", emergency.by(), "reason", emergency.reason()));
    }

    private static Event review(long revision, ChangeSet set) {
        ChangeSetKey key = set.key();
        return new Event(EventType.REVIEW_REQUESTED, key.namespace(), Long.toString(key.id()), revision,
                set.updatedAt(),
                set.updatedBy() + " asks for review of change set " + key.id() + " in " + key.namespace() + ": "
                        + set.about().title(),
                "changes/" + key.id(),
                Map.of("changeSet", key.id(), "title", set.about().title(), "by", set.updatedBy(), "itemCount",
                        set.items().size(), "items",
                        set.items().stream().limit(MAX_ITEMS).map(ItemName::value).toList()));
    }

    /** The reason stays out: it quotes the error of an application, which may quote a secret of the document. */
    private static Event rollback(long revision, GrayRelease release) {
        GrayEvent end = release.timeline().getLast();
        boolean automatic = release.status() == GrayRelease.Status.ROLLED_BACK;
        String item = release.item().name().value();
        String how = automatic
                ? " by itself: " + cause(end)
                : ": " + end.by() + " aborted it.";
        return new Event(EventType.GRAY_RELEASE_ROLLED_BACK, release.item().namespace(), item, revision, end.at(),
                "The gray release of " + item + " in " + release.item().namespace() + " went back from version "
                        + release.version() + " to " + release.baseVersion() + how,
                "releases/" + item + '/' + release.version(),
                Map.of("item", item, "version", release.version(), "baseVersion", release.baseVersion(), "automatic",
                        automatic, "by", end.by(), "startedBy", release.startedBy(), "fetched", end.count().fetched(),
                        "failed", end.count().failed(), "unhealthy", end.count().unhealthy()));
    }

    private static String cause(GrayEvent end) {
        return end.count().failed() + end.count().unhealthy() == 0
                ? "it failed the analysis."
                : "of " + end.count().fetched() + " applications that fetched it, " + end.count().failed()
                        + " reported errors and " + end.count().unhealthy() + " were not well.";
    }
}
