package dev.roster.server.rollout.cause;

import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemHistory;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.ReleaseEntry.Action;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.delivery.DeliveryState;
import dev.roster.server.config.delivery.PropertyStates.Property;
import dev.roster.server.config.reference.Rotation;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.rollout.analysis.Change.Published;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.RestoreMark;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the change of configuration, flags or routing that the evidence about one service points to. */
final class ChangeSuspects {
    /** Without the requests of instances to go by, a change must be this close to the failures. */
    private static final Duration CLOSE = Duration.ofSeconds(5);

    /** The connections of a pool fail one by one after a rotation. */
    private static final Duration AFTER_ROTATION = Duration.ofSeconds(15);

    private static final Duration AFTER_RESTORE = Duration.ofSeconds(15);
    private static final Duration AFTER_UNDO = Duration.ofSeconds(15);
    private static final int MAX_VERSIONS = 5;

    /** A value that needs a restart for one bean may be in effect for another. */
    private static final Set<DeliveryState> WITHOUT_EFFECT = Set.of(DeliveryState.NOT_USED, DeliveryState.OVERRIDDEN);

    private final ReadView view;
    private final ConfigView config;
    private final DeliveryReports reports;
    private final ServiceKey service;

    ChangeSuspects(ReadView view, DeliveryReports reports, ServiceKey service) {
        this.view = view;
        this.config = new ConfigView(view);
        this.reports = reports;
        this.service = service;
    }

    /** Returns the versions with which the instances began to fail. */
    Optional<Cause> arrivedBefore(InstanceFailures instances) {
        List<Map.Entry<ItemKey, ReleaseEntry>> found = new ArrayList<>();
        instances.versions().forEach((item, version) -> upTo(item, version)
                .takeWhile(entry -> instances.beganWith(item, version == 0 ? 0 : entry.version(), entry.publishedAt())
                        || (entry.action() == Action.STAGED && instances.failing.size() > 1
                                && instances.differBy(span -> span.versionOf(item) == version)))
                .filter(entry -> hasEffect(item, entry.version()) && !outlivedItsUndo(item, entry.version(), instances))
                .forEach(entry -> found.add(Map.entry(item, entry))));
        return cause(found, instances.describe() + ". Requests succeeded until it arrived");
    }

    /** Failures that go on after the undo of a version have another cause. */
    private boolean outlivedItsUndo(ItemKey item, long version, InstanceFailures instances) {
        Release current = config.findRelease(item).orElse(null);
        return current != null && current.entry().version() > version
                && instances.failedAfter(current.entry().publishedAt().plus(AFTER_UNDO))
                && Optional.ofNullable(new ItemHistory(config, item).before(version).release())
                        .filter(before -> before.content().equals(current.content())).isPresent()
                && new ItemHistory(config, item).publicationOf(version).isPresent();
    }

    /** Returns a version and those before it, newest first, since an instance may get several between two requests. */
    private Stream<ReleaseEntry> upTo(ItemKey item, long version) {
        return version == 0
                ? config.findLast(item).filter(last -> last.action() == Action.DELETED).stream()
                : config.history(item, version + 1, MAX_VERSIONS).versions().stream()
                        .filter(entry -> entry.version() == version || entry.action() != Action.STAGED)
                        .filter(_ -> config.findVersion(item, version).isPresent());
    }

    /** Returns the versions that the new instances have started with, while the others wait for a restart. */
    Optional<Cause> awaitingRestart(InstanceFailures instances) {
        List<Map.Entry<ItemKey, ReleaseEntry>> found = new ArrayList<>();
        instances.versions().forEach((item, version) -> properties(item)
                .filter(one -> one.state() == DeliveryState.NEEDS_RESTART && one.version() > 0
                        && one.version() <= version)
                .max(Comparator.comparingLong(Property::version)).flatMap(one -> upTo(item, one.version()).findFirst())
                .ifPresent(entry -> found.add(Map.entry(item, entry))));
        return cause(found, instances.describe() + ". It takes effect at a restart, and the restarted instances fail");
    }

    /** Returns the current versions of some items that were published just before a time. */
    Optional<Cause> justBefore(Stream<ItemKey> items, Instant time) {
        List<Map.Entry<ItemKey, ReleaseEntry>> found = new ArrayList<>();
        items.forEach(item -> config.history(item, Long.MAX_VALUE, MAX_VERSIONS).versions().stream()
                .filter(entry -> entry.action() != Action.STAGED && isWithin(entry.publishedAt(), CLOSE, time)
                        && hasEffect(item, entry.version()))
                .findFirst().ifPresent(entry -> found.add(Map.entry(item, entry))));
        return cause(found, "It was published within " + CLOSE.toSeconds() + " seconds before the first failures");
    }

    Optional<Cause> rotation(Set<ItemKey> items, Instant onset) {
        return items.stream().flatMap(item -> Rotation.of(view, item))
                .filter(one -> isWithin(one.at(), AFTER_ROTATION, onset)).max(Comparator.comparing(Rotation::at))
                .map(one -> new Cause(Cause.Kind.ROTATION, service, one.at(), Set.of(new Published(one.item(), 0)),
                        one.item().name().value(), List.of(), null, null));
    }

    /** A restore brings earlier versions back under their own numbers, so no publication stands for it. */
    Optional<Cause> restore(InstanceFailures instances, Instant onset) {
        return Optional.of(RestoreMark.read(view).at())
                .filter(at -> isWithin(at, AFTER_RESTORE, onset) && instances.beganWithEarlierVersion(at))
                .map(at -> new Cause(Cause.Kind.RESTORE, service, at, Set.of(), null, List.of(), null,
                        instances.describe()));
    }

    private static boolean isWithin(Instant event, Duration before, Instant time) {
        return !event.isAfter(time) && event.isAfter(time.minus(before));
    }

    /** A gray release that was promoted since is named by its promotion, which can be undone. */
    private Optional<Cause> cause(List<Map.Entry<ItemKey, ReleaseEntry>> found, String evidence) {
        Map<Published, ReleaseEntry> named = new HashMap<>();
        for (Map.Entry<ItemKey, ReleaseEntry> one : found) {
            ReleaseEntry entry = new ItemHistory(config, one.getKey()).publicationOf(one.getValue().version())
                    .orElse(one.getValue());
            named.put(new Published(one.getKey(), entry.version()), entry);
        }
        boolean staged = named.values().stream().allMatch(entry -> entry.action() == Action.STAGED);
        named.values().removeIf(entry -> !staged && entry.action() == Action.STAGED);
        return named.values().stream().map(ReleaseEntry::publishedAt).max(Comparator.naturalOrder())
                .map(at -> new Cause(staged ? Cause.Kind.GRAY_RELEASE : Cause.Kind.CHANGE, service, at,
                        Set.copyOf(named.keySet()), null, List.of(), null, evidence));
    }

    /** Returns false if the service's instances report that nothing reads what a version has changed. */
    boolean hasEffect(ItemKey item, long version) {
        List<Property> changed = properties(item).filter(one -> one.version() == version).toList();
        return changed.isEmpty() || changed.stream().anyMatch(one -> !WITHOUT_EFFECT.contains(one.state()));
    }

    private Stream<Property> properties(ItemKey item) {
        String name = service.name().value();
        return reports.subscribers(item).alive().stream()
                .filter(one -> name.equals(one.service()) || name.equals(one.application()))
                .flatMap(one -> one.report().properties().listed().stream());
    }
}
