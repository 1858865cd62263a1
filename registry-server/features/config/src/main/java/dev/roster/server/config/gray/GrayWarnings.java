package dev.roster.server.config.gray;

import dev.roster.server.config.delivery.Adoption.Count;
import dev.roster.server.config.delivery.ItemClients;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the warnings of a gray release. They are computed for each request and never stored. Thread-safe. */
public final class GrayWarnings {

    private final ItemClients clients;
    private final RegisteredIds registry;

    public GrayWarnings(ItemClients clients, RegisteredIds registry) {

        this.clients = clients;
        this.registry = registry;
    }

    /** Returns the warnings of a release; none once it has ended. */
    @SuppressWarnings("MixedMutabilityReturnType")
    public List<GrayWarning> of(Caller caller, Trial trial) {
        GrayRelease release = trial.release();
        Count count = trial.count();
        caller.require(Role.READER, release.item().place());
        if (!release.isActive()) {
            return List.of();
        }
        List<GrayWarning> warnings = new ArrayList<>(missingInstances(caller, release));
        boolean blocking = release.plan().automatic() && trial.evidence() == Trial.Evidence.MISSING;
        GrayWarning.unreached(release, count, blocking).ifPresent(warnings::add);
        GrayWarning.untried(release, count, blocking).ifPresent(warnings::add);
        return warnings;
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private List<GrayWarning> missingInstances(Caller caller, GrayRelease release) {
        List<GrayStep> steps = release.plan().steps();
        Set<String> missing = new HashSet<>();
        steps.forEach(step -> missing.addAll(step.instances()));
        if (missing.isEmpty()) {
            return List.of();
        }
        ItemClients.Names reporting = clients.names(release.item());
        missing.removeIf(reporting.known()::contains);
        if (!missing.isEmpty()) {
            missing.removeAll(registry.find(caller, release.item().namespace(), missing));
        }
        List<GrayWarning> warnings = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            List<String> ofStep = steps.get(i).instances().stream().filter(missing::contains).sorted().toList();
            if (!ofStep.isEmpty()) {
                warnings.add(GrayWarning.missing(i + 1, ofStep, reporting.complete()));
            }
        }
        return warnings;
    }
}
