package dev.roster.server.config.gray;

import dev.roster.server.config.ItemKey;
import dev.roster.server.config.delivery.Adoption.Count;
import dev.roster.server.config.delivery.DeliveryReports;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Chooses the {@link Audience} of a group at each step, and again if the chosen clients do not try the change. */
final class AudienceChoice {
    /** A client that has crashed stays among the reports for minutes. */
    private static final Duration SILENCE = Duration.ofSeconds(15);

    private AudienceChoice() {}

    /** Returns the group with its next audience, from which on the step bakes; empty if it stays as it is. */
    static List<GrayRelease> next(List<GrayRelease> group, Set<ItemKey> idle, DeliveryReports reports, Instant now) {
        GrayRelease first = group.getFirst();
        Audience audience = first.audience();
        boolean overdue = first.status() == GrayRelease.Status.RUNNING && now.isAfter(first.stepSince().plus(SILENCE));
        if (audience == null || (audience.step() == first.step() && !overdue)) {
            return List.of();
        }
        List<Audience.Candidates> items = new ArrayList<>();
        List<GrayRelease> next = new ArrayList<>();
        boolean needed = audience.step() != first.step();
        for (GrayRelease release : group) {
            DeliveryReports.Subscribers all = reports.subscribers(release.item());
            Count count = reports.count(release.item(), release.version());
            boolean known = !all.healthy().isEmpty();
            items.add(new Audience.Candidates(all.healthy(),
                    overdue && (count.fetched() == count.states().untriedByOverride() || idle.contains(release.item())),
                    !all.complete() || (count.tried() == 0 && count.states().untriedByRestart() > 0)));
            next.add(known ? release.needingClient() : release);
            needed |= known && (count.tried() == 0 || idle.contains(release.item()));
        }
        Audience wider = audience.widened(first.step(),
                Objects.requireNonNull(first.plan().steps().get(first.step() - 1).percentage()), items);
        return needed && !wider.equals(audience) ? next.stream().map(one -> one.with(wider, now)).toList() : List.of();
    }
}
