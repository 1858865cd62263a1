package dev.roster.controller;

import dev.roster.api.kubernetes.ControllerReport;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterClient;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Publishes the controller's state on both sides, so that each shows an outage of the other. Neither stores a repeat. */
final class StatusReporter {
    private static final String ROSTER = "Roster";
    private static final String REPORT = "Status report to ";
    private static final String ROSTER_SINCE = "rosterUnreachableSince";

    private final Clients clients;
    private final Settings settings;
    private final String replica;
    private final Leadership leadership;
    private final Problems problems;
    private final Deadlines deadlines;
    private final FormerNamespaces former;

    StatusReporter(Clients clients, Settings settings, String replica, Leadership leadership, Problems problems,
            Deadlines deadlines, FormerNamespaces former) {
        this.clients = clients;
        this.settings = settings;
        this.replica = replica;
        this.leadership = leadership;
        this.problems = problems;
        this.deadlines = deadlines;
        this.former = former;
    }

    void report() {
        attempt(problems, ROSTER, () -> clients.roster().api().tell(ApiCall.get("/identity")));
        if (problems.since(ROSTER).isEmpty()) {
            leadership.syncs().forEach(sync -> attempt(sync.context().problems(),
                    REPORT + sync.context().roster().namespace(), () -> reportToRoster(sync)));
        }
        attempt(problems, "Status ConfigMap", () -> {
            if (leadership.isLeading()) {
                reportToKubernetes();
            }
        });
    }

    private void attempt(Problems record, String subject, Runnable task) {
        record.attempt(subject, () -> deadlines.runStrictly(task));
    }

    private void reportToRoster(NamespaceSync sync) {
        Instant unreachable = problems.since(Leadership.KUBERNETES).orElse(null);
        if (!leadership.isLeading() && unreachable == null) {
            return;
        }
        RosterClient roster = sync.context().roster();
        // A namespace that rejects the controller gets no report, so the others have to say it.
        Stream<String> current = Stream.concat(problems.list().stream(),
                leadership.syncs().stream().filter(_ -> leadership.isLeading())
                        .flatMap(one -> one.context().problems().list().stream()
                                .filter(problem -> one.equals(sync) || problem.startsWith(REPORT))));
        roster.api().tell(ApiCall
                .put("/namespaces/{namespace}/controllers/{cluster}", roster.namespace(), settings.cluster())
                .body(new ControllerReport(replica, getClass().getPackage().getImplementationVersion(), unreachable,
                        current.limit(ControllerReport.MAX_PROBLEMS).toList(), sync.rollouts())));
    }

    private void reportToKubernetes() {
        ConfigMap status = clients.kubernetes().configMaps().inNamespace(settings.namespace()).withName(settings.name())
                .require();
        Map<String, String> data = new TreeMap<>();
        data.put("leader", replica);
        data.put(FormerNamespaces.KEY, former.update(status.getData().getOrDefault(FormerNamespaces.KEY, "")));
        data.put("problems", allProblems().limit(ControllerReport.MAX_PROBLEMS).collect(Collectors.joining("\n")));
        // An earlier leader may have seen the outage begin.
        problems.since(ROSTER).ifPresent(
                since -> data.put(ROSTER_SINCE, status.getData().getOrDefault(ROSTER_SINCE, since.toString())));
        if (!data.equals(status.getData())) {
            status.setData(data);
            clients.kubernetes().resource(status).update();
        }
    }

    private Stream<String> allProblems() {
        return Stream.concat(problems.list().stream(),
                leadership.syncs().stream().flatMap(sync -> sync.context().problems().list().stream()));
    }

    void bindTo(MeterRegistry registry) {
        Gauge.builder("roster.controller.leader", () -> leadership.isLeading() ? 1 : 0)
                .description("1 if this replica of the Kubernetes controller leads").register(registry);
        Gauge.builder("roster.controller.connected", () -> problems.since(ROSTER).isEmpty() ? 1 : 0)
                .description("0 if this replica of the Kubernetes controller cannot reach Roster or sign in")
                .register(registry);
        Gauge.builder("roster.controller.problems", () -> allProblems().count())
                .description("Objects and connections that the Kubernetes controller currently fails on")
                .register(registry);
    }
}
