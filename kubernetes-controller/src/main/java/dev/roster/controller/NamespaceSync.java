package dev.roster.controller;

import dev.roster.api.kubernetes.ControllerReport;
import dev.roster.api.kubernetes.DeploymentRollout;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** All reconcilers of one Roster namespace. */
record NamespaceSync(SyncContext context, List<DeploymentRestarter> restarters) {

    static NamespaceSync start(SyncContext context, Settings settings, InstantSource clock,
            ImportedService.Resolver resolver) {
        List<ServiceCaches> sources = new ArrayList<>();
        List<DeploymentRestarter> restarters = new ArrayList<>();
        settings.namespaces().forEach((namespace, selection) -> {
            if (!selection.rosterNamespace().equals(context.roster().namespace())) {
                return;
            }
            ServiceCaches caches = ServiceCaches.of(context, namespace);
            sources.add(caches);
            DeliveredFiles files = new DeliveredFiles();
            if (selection.services() != null) {
                new ServiceImporter(context, caches, selection.services(), selection::serviceName, resolver).start();
            }
            if (selection.configMaps() != null) {
                new ConfigMapWriter(context, namespace, selection.configMaps(), files).start();
            }
            if (selection.secrets() != null) {
                new SecretWriter(context, namespace, selection.secrets(), settings.audience(), files).start();
            }
            if (Objects.equals(selection.restarts(), true)) {
                restarters.add(new DeploymentRestarter(context, namespace, files, clock));
            }
        });
        restarters.forEach(DeploymentRestarter::start);
        new ServiceExporter(context, sources).start();
        context.start();
        return new NamespaceSync(context, restarters);
    }

    /** Returns the newest rollouts, in a stable order. */
    List<DeploymentRollout> rollouts() {
        return restarters.stream().flatMap(DeploymentRestarter::rollouts)
                .sorted(Comparator.comparing(DeploymentRollout::startedAt).reversed()
                        .thenComparing(DeploymentRollout::deployment))
                .limit(ControllerReport.MAX_ROLLOUTS).toList();
    }
}
