package dev.roster.controller;

import dev.roster.api.config.AdoptionOverview;
import dev.roster.api.config.AdoptionSummary;
import dev.roster.api.config.ClientState;
import dev.roster.api.config.ItemClient;
import dev.roster.api.config.ItemClients;
import dev.roster.api.kubernetes.DeploymentRollout;
import dev.roster.api.kubernetes.DeploymentRollout.RolloutCause;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterClient;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/** Rolls the labelled Deployments of one namespace when their files change or their pods report the need. */
final class DeploymentRestarter {
    private static final Logger LOG = LoggerFactory.getLogger(DeploymentRestarter.class);
    private static final String LABEL = "roster.dev/restart";
    private static final String RESTARTED_AT = "roster.dev/restarted-at";
    /** The files of one change set should cause one restart. */
    private static final Duration SETTLE = Duration.ofSeconds(1);

    private final SyncContext context;
    private final String namespace;
    private final DeliveredFiles files;
    private final InstantSource clock;
    private final ResourceCache<Deployment> deployments;
    private final WorkQueue queue;

    /** The items for which some client needs a restart. */
    private volatile List<ItemClients> pending = List.of();

    DeploymentRestarter(SyncContext context, String namespace, DeliveredFiles files, InstantSource clock) {
        this.context = context;
        this.namespace = namespace;
        this.files = files;
        this.clock = clock;
        deployments = context.cache(Deployment.class, namespace, LABEL + "=true", deployment -> deployment);
        queue = context.queue("Restart of " + namespace + "/",
                name -> deployments.find(name).ifPresent(this::reconcile));
    }

    void start() {
        deployments.onChange(deployment -> queue.add(deployment.getMetadata().getName()));
        files.onChange(this::checkAll);
        context.every(SyncContext.POLL, "Property states for " + namespace, () -> {
            List<ItemClients> before = pending;
            pending = deployments.list().isEmpty() ? List.of() : readPending();
            if (!pending.equals(before)) {
                checkAll();
            }
        });
    }

    Stream<DeploymentRollout> rollouts() {
        return deployments.list().stream().flatMap(RestartHistory::rollouts);
    }

    private void checkAll() {
        deployments.list().forEach(deployment -> queue.recheckAfter(deployment.getMetadata().getName(), SETTLE));
    }

    private List<ItemClients> readPending() {
        RosterClient roster = context.roster();
        List<AdoptionSummary> items = new ArrayList<>();
        List<AdoptionSummary> page;
        do {
            page = roster.api().ask(ApiCall.get("/namespaces/{namespace}/config-adoption", roster.namespace())
                    .query("order", "clients").query("offset", items.size()).query("limit", RosterReads.PAGE),
                    AdoptionOverview.class).items();
            items.addAll(page);
        } while (page.size() == RosterReads.PAGE && page.getLast().clients() > 0);
        return items.stream().filter(item -> item.states() != null && item.states().needsRestart() > 0)
                .flatMap(item -> RosterReads.unless("config-not-found",
                        () -> roster.api().ask(ApiCall.get("/namespaces/{namespace}/configs/{item}/clients",
                                roster.namespace(), item.name()).query("limit", RosterReads.PAGE), ItemClients.class))
                        .stream())
                .toList();
    }

    private void reconcile(Deployment deployment) {
        if (Objects.equals(deployment.getSpec().getPaused(), true)) {
            return;
        }
        RestartHistory history = RestartHistory.of(deployment);
        history.recordCompleted(deployment);
        Map<String, RestartHistory.Restart> earlier = Map.copyOf(history.restarts());
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        history.recordFiles(deployment.getSpec().getTemplate().getSpec(), files, now);
        addReportedProperties(deployment, history, now);
        if (history.equals(RestartHistory.of(deployment))) {
            return;
        }
        Map<String, Object> patch = new HashMap<>();
        patch.put("metadata", Map.of("resourceVersion", deployment.getMetadata().getResourceVersion(), "annotations",
                Map.of(RestartHistory.ANNOTATION, JsonMapper.shared().writeValueAsString(history))));
        boolean restarts = !history.restarts().equals(earlier);
        if (restarts) {
            patch.put("spec", Map.of("template",
                    Map.of("metadata", Map.of("annotations", Map.of(RESTARTED_AT, now.toString())))));
        }
        context.kubernetes().resource(deployment).patch(PatchContext.of(PatchType.JSON_MERGE),
                JsonMapper.shared().writeValueAsString(patch));
        if (restarts) {
            LOG.info("Restarted {}/{}: {}", namespace, deployment.getMetadata().getName(), history.restarts());
        }
    }

    private void addReportedProperties(Deployment deployment, RestartHistory history, Instant now) {
        List<ItemClients> items = pending.stream().filter(item -> isNew(item, history.restarts().get(item.name()), now))
                .toList();
        if (items.isEmpty()) {
            return;
        }
        // Pods from before the last restart are being replaced already.
        String restartedAt = deployment.getSpec().getTemplate().getMetadata().getAnnotations().get(RESTARTED_AT);
        Set<String> pods = context.kubernetes().pods().inNamespace(namespace)
                .withLabelSelector(deployment.getSpec().getSelector()).list().getItems().stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null
                        && Objects.equals(restartedAt, pod.getMetadata().getAnnotations().get(RESTARTED_AT)))
                .flatMap(pod -> Stream.of(pod.getMetadata().getName(), pod.getStatus().getPodIP()))
                .collect(Collectors.toSet());
        items.stream().filter(item -> needsRestart(item, pods)).forEach(item -> history.restarts().put(item.name(),
                new RestartHistory.Restart(item.version(), RolloutCause.PROPERTIES, now, null, rotation(item))));
    }

    /** Returns whether the last restart was for another version, or for older values of its references. */
    static boolean isNew(ItemClients item, RestartHistory.@Nullable Restart last, Instant now) {
        Long rotation = rotation(item);
        return last == null || last.version() != item.version()
                || (rotation != null && !rotation.equals(last.rotation()) && !last.startedAt().equals(now));
    }

    private static @Nullable Long rotation(ItemClients item) {
        return item.named().stream()
                .filter(client -> client.appliedVersion() == item.version()
                        && Objects.equals(client.olderSecrets(), false))
                .findFirst().map(ItemClient::appliedRevision).orElse(null);
    }

    /**
     * Only the current version counts, not that of a gray release. A version that one of the pods rejects would keep new
     * pods from starting.
     *
     * @param pods their names and addresses
     */
    static boolean needsRestart(ItemClients item, Set<String> pods) {
        List<ItemClient> own = item.named().stream().filter(client -> Stream
                .of((client.client() + ":" + client.instance()).split(":", -1)).anyMatch(pods::contains)).toList();
        return own.stream().noneMatch(client -> client.state() == ClientState.REJECTED) && own.stream()
                .anyMatch(client -> client.state() == ClientState.NEEDS_RESTART
                        && client.appliedVersion() == item.version());
    }
}
