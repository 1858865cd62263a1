package dev.roster.controller;

import dev.roster.api.registry.ServiceSummary;
import dev.roster.client.Consistency;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterRejectedException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Removes this cluster's instances from Roster namespaces that the settings no longer name. The status ConfigMap lists
 * the namespaces until then, and the chart keeps the controller's grants in them.
 */
final class FormerNamespaces {
    static final String KEY = "rosterNamespaces";

    private final RosterClient roster;
    private final Settings settings;
    private final Problems problems;
    private final Deadlines deadlines;
    private final Set<String> cleaned = new HashSet<>();
    private List<String> pending = List.of();

    FormerNamespaces(RosterClient roster, Settings settings, Problems problems, Deadlines deadlines) {
        this.roster = roster.withConsistency(Consistency.LINEARIZABLE);
        this.settings = settings;
        this.problems = problems;
        this.deadlines = deadlines;
    }

    /** Takes the entry of the status ConfigMap, and returns what it should be. */
    synchronized String update(String stored) {
        Set<String> namespaces = new TreeSet<>(Stream.of(stored.split("\\s+")).filter(Names::isLabel).toList());
        namespaces.addAll(Objects.requireNonNullElse(settings.formerNamespaces(), List.of()));
        setPending(namespaces);
        namespaces.addAll(settings.rosterNamespaces());
        return String.join(" ", namespaces);
    }

    /** Also removes from the argument what needs no cleaning. */
    private synchronized void setPending(Set<String> namespaces) {
        cleaned.retainAll(namespaces);
        namespaces.removeAll(cleaned);
        namespaces.removeAll(settings.rosterNamespaces());
        pending.stream().filter(one -> !namespaces.contains(one)).forEach(one -> problems.resolve(subject(one)));
        pending = List.copyOf(namespaces);
    }

    void clean(boolean leading) {
        if (!leading) {
            setPending(new HashSet<>());
        }
        for (String namespace : pending()) {
            problems.attempt(subject(namespace), () -> deadlines.run(subject(namespace), () -> clean(namespace)));
            if (!pending().contains(namespace)) {
                problems.resolve(subject(namespace));
            }
        }
    }

    private void clean(String namespace) {
        RosterClient client = roster.inNamespace(namespace);
        try {
            // Without a grant on all services this is denied, whereas the list would only be filtered.
            var _ = RosterReads.instances(client, "access-check");
            RosterReads.all("", client.registry()::list).map(ServiceSummary::name)
                    .forEach(service -> RosterReads.instances(client, service).stream()
                            .filter(instance -> ExportedEndpoint.isOwned(instance, settings.cluster()))
                            .forEach(instance -> client.registry().deregister(service, instance.id())));
        } catch (RosterRejectedException e) {
            throw new SyncException(
                    "add it to controller.formerNamespaces, or grant access there if the controller has its own token ("
                            + e.problem().detail() + ")");
        }
        synchronized (this) {
            cleaned.add(namespace);
        }
    }

    private synchronized List<String> pending() {
        return pending;
    }

    private static String subject(String namespace) {
        return "Instances left in namespace " + namespace;
    }
}
