package dev.roster.server.config.gray;

import dev.roster.server.config.delivery.Adoption.Client;
import dev.roster.server.config.delivery.Adoption.Count;
import dev.roster.server.config.delivery.ClientHealth;
import dev.roster.server.config.delivery.ItemSubscribers;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What the reports of its clients show about the current step of a gray release, at one moment.
 *
 * @param bakingSince when its bake time began, which is not before a client has tried the version
 */
public record Trial(GrayRelease release, ItemSubscribers clients, Evidence evidence, Instant bakingSince) {

    /** How far the reports support the step. */
    public enum Evidence {
        /** No client can report, so the bake time alone decides. */
        IMPOSSIBLE,
        /** Too few running clients have tried the version. */
        MISSING,
        /** Enough have, but none has reported since the bake time ended. */
        PENDING, CONFIRMED
    }

    /** Returns the counts of the release's version. */
    public Count count() {
        return clients.of(release.version());
    }

    /** Returns when the bake time ends. */
    public Instant baked() {
        return bakingSince.plus(release.bake());
    }

    /** Returns whether the reports keep an automatic step from advancing. */
    public boolean holds() {
        return evidence == Evidence.MISSING || evidence == Evidence.PENDING;
    }

    /** Returns the instances that have crashed with the version, also before they could report it. */
    List<Client> crashed() {
        return clients.named().entrySet().stream().filter(one -> one.getValue().state() == ClientHealth.State.CRASHED)
                .filter(one -> one.getKey().report().applied() == release.version()
                        || (!one.getValue().since().isBefore(release.stepSince()) && isSelected(one.getKey())))
                .map(Map.Entry::getKey).toList();
    }

    private boolean isSelected(Client client) {
        return release.reaches(new GrayClient(client.client().value(), null, Map.of(), client.id()));
    }

    /** Returns whether the version waits for a restart in all of an application's clients that have it. */
    static boolean awaitsRestart(ItemSubscribers clients, long version) {
        Count count = clients.of(version);
        if (!clients.complete()) {
            return count.tried() == 0 && count.states().untriedByRestart() > 0;
        }
        return clients.alive().stream().filter(one -> one.report().applied() == version)
                .collect(Collectors.groupingBy(one -> String.valueOf(one.application()))).values().stream()
                .anyMatch(all -> all.stream().anyMatch(one -> one.report().changeAwaitsRestart())
                        && all.stream().noneMatch(one -> one.report().hasTried(version)));
    }
}
