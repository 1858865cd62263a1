package dev.roster.server.config.gray;

import dev.roster.server.config.ItemKey;
import dev.roster.server.config.delivery.Adoption;
import dev.roster.server.config.delivery.Adoption.Count;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.delivery.ItemSubscribers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Chooses the clients of a group at each step, and more if those do not try the change. */
final class AudienceChoice {
    /** How long the chosen clients have to try the change. */
    private static final Duration SILENCE = Duration.ofSeconds(15);

    private AudienceChoice() {}

    /**
     * Returns the group with further clients, from when on its step bakes; the same list if it stays as it is.
     *
     * @param idle the items whose clients with the change get no requests
     */
    static List<GrayRelease> next(List<GrayRelease> group, Function<GrayRelease, ItemSubscribers> clients,
            Set<ItemKey> idle, Instant now) {
        GrayRelease first = group.getFirst();
        GrayStep step = first.currentStep();
        boolean overdue = first.status() == GrayRelease.Status.RUNNING && now.isAfter(first.stepSince().plus(SILENCE));
        if (!step.isShareOfAll()) {
            return overdue && !step.doubled().equals(step) && reachesNone(first, clients.apply(first), now)
                    ? List.of(first.with(step.doubled(), now))
                    : group;
        }
        Audience audience = Objects.requireNonNullElseGet(first.audience(), () -> byHashSoFar(first, now));
        boolean needed = audience.step() != first.step();
        if (!needed && !overdue) {
            return group;
        }
        List<Audience.Candidates> items = new ArrayList<>();
        for (GrayRelease release : group) {
            ItemSubscribers all = clients.apply(release);
            Count count = all.of(release.version());
            List<Adoption.Client> serving = all.serving();
            boolean awaitsRestart = Trial.awaitsRestart(all, release.version());
            items.add(new Audience.Candidates(serving,
                    serving.stream().filter(one -> one.report().fetched() == release.version())
                            .map(one -> one.client().value()).collect(Collectors.toSet()),
                    overdue && (count.fetched() == count.states().untriedByOverride() || idle.contains(release.item())),
                    !all.complete() || awaitsRestart));
            needed |= !serving.isEmpty() && (count.tried() == 0 || awaitsRestart || idle.contains(release.item()));
        }
        Audience wider = audience.widened(first.step(), step.share(), items);
        return needed && !wider.equals(audience) ? group.stream().map(one -> one.with(wider, now)).toList() : group;
    }

    /** An instance that the version has stopped must not pass for one that it has not reached. Its report expires in time. */
    private static boolean reachesNone(GrayRelease release, ItemSubscribers clients, Instant now) {
        return clients.canReport() && clients.of(release.version()).fetched() == 0
                && clients.alive().size() == clients.named().size()
                && now.isBefore(release.timeline().getLast().at().plus(DeliveryReports.LIFETIME));
    }

    /** A release without an audience has selected by the hash, except in a step that is just beginning. */
    private static Audience byHashSoFar(GrayRelease release, Instant now) {
        int begun = release.stepSince().equals(now) ? release.step() - 1 : release.step();
        return new Audience(release.group(), begun, Set.of(), release.plan().steps().stream().limit(begun)
                .filter(GrayStep::isShareOfAll).mapToInt(GrayStep::share).max().orElse(0), 0);
    }
}
