package dev.roster.server.config.gray;

import dev.roster.server.config.delivery.Adoption.Count;
import dev.roster.server.config.delivery.StateCounts;
import dev.roster.server.config.gray.GrayRelease.GrayEvent;
import java.util.List;
import java.util.Optional;

/**
 * A reason to doubt that a gray release tests its version.
 *
 * @param code the kind, as the API names it
 * @param step number of the step that it is about
 * @param instances the instances that it is about, possibly none
 * @param blocking whether it keeps an automatic release from advancing
 */
public record GrayWarning(String code, int step, String message, List<String> instances, boolean blocking) {
    public GrayWarning {
        instances = List.copyOf(instances);
    }

    /**
     * Warns of instances that a step names and that were not found.
     *
     * @param certain whether all reporting clients were searched
     */
    static GrayWarning missing(int step, List<String> instances, boolean certain) {
        String start = "Step " + step + " names instances that were not found in the registry or among ";
        String names = String.join(", ", instances);
        return certain
                ? new GrayWarning("unknown-instances", step, start + "the reporting clients: " + names, instances,
                        false)
                : new GrayWarning("unconfirmed-instances", step, start + "the clients that this member knows by name: "
                        + names + ". They may report to another member", instances, false);
    }

    /** Warns if no client has fetched the version, or no further one since a step that was to add named instances. */
    static Optional<GrayWarning> unreached(GrayRelease release, Count count, boolean blocking) {
        int step = release.step();
        int before = namesFurtherInstances(release)
                ? release.timeline().stream().filter(event -> event.kind() == GrayEvent.Kind.ADVANCED)
                        .reduce((_, later) -> later).map(event -> event.count().fetched()).orElse(0)
                : 0;
        if (count.fetched() > before) {
            return Optional.empty();
        }
        return Optional.of(new GrayWarning("no-client-reached", step,
                "Step " + step + " has reached no " + (count.fetched() == 0 ? "" : "further ") + "client that reports",
                List.of(), blocking));
    }

    /** Warns of clients that have the version without having tried it. */
    static Optional<GrayWarning> untried(GrayRelease release, Count count, boolean blocking) {
        StateCounts states = count.states();
        if (states.untried() == 0) {
            return Optional.empty();
        }
        return Optional.of(new GrayWarning("not-tried", release.step(),
                "Clients that have not tried the version: " + states.untried() + " of " + count.clients()
                        + " (waiting for a restart: " + states.untriedByRestart() + ", changed property overridden: "
                        + states.untriedByOverride() + ")",
                List.of(), blocking));
    }

    /** A step that only widens a percentage or a label may rightly add no client. */
    private static boolean namesFurtherInstances(GrayRelease release) {
        List<GrayStep> earlier = release.plan().steps().subList(0, release.step() - 1);
        return release.plan().steps().get(release.step() - 1).instances().stream()
                .anyMatch(id -> earlier.stream().noneMatch(step -> step.instances().contains(id)));
    }
}
