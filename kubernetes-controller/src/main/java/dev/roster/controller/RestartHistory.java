package dev.roster.controller;

import static java.util.Objects.requireNonNullElse;

import dev.roster.api.kubernetes.DeploymentRollout;
import dev.roster.api.kubernetes.DeploymentRollout.RolloutCause;
import dev.roster.api.kubernetes.DeploymentRollout.RolloutState;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentCondition;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * What the controller remembers about a Deployment, in an annotation. It is written together with the restart, so each
 * version causes at most one, whichever replica leads.
 *
 * @param format 1
 * @param files the version of each ConfigMap and Secret that the pods have
 * @param restarts the latest for each item
 */
record RestartHistory(int format, Map<String, Long> files, Map<String, Restart> restarts) {
    static final String ANNOTATION = "roster.dev/restarts";
    private static final int FORMAT = 1;

    /** Once {@code completedReplicas} is set, later rollouts of the Deployment no longer count for this version. */
    record Restart(long version, RolloutCause cause, Instant startedAt, @Nullable Integer completedReplicas) {
        Restart {
            Objects.requireNonNull(cause);
            Objects.requireNonNull(startedAt);
        }
    }

    RestartHistory {
        files = new TreeMap<>(Map.copyOf(files));
        restarts = new TreeMap<>(Map.copyOf(restarts));
    }

    /** Returns a copy that the caller may change. A damaged annotation counts as none. */
    static RestartHistory of(Deployment deployment) {
        var none = new RestartHistory(FORMAT, Map.of(), Map.of());
        try {
            String json = deployment.getMetadata().getAnnotations().getOrDefault(ANNOTATION, "null");
            return requireNonNullElse(JsonMapper.shared().readValue(json, RestartHistory.class), none);
        } catch (JacksonException _) {
            return none;
        }
    }

    void recordCompleted(Deployment deployment) {
        rollouts(deployment).filter(rollout -> rollout.state() == RolloutState.COMPLETE).forEach(rollout -> restarts
                .put(rollout.item(),
                        new Restart(rollout.version(), rollout.cause(), rollout.startedAt(), rollout.replicas())));
    }

    static Stream<DeploymentRollout> rollouts(Deployment deployment) {
        ObjectMeta metadata = deployment.getMetadata();
        DeploymentStatus status = requireNonNullElse(deployment.getStatus(), new DeploymentStatus());
        boolean observed = requireNonNullElse(status.getObservedGeneration(), 0L) >= metadata.getGeneration();
        int updated = observed ? requireNonNullElse(status.getUpdatedReplicas(), 0) : 0;
        DeploymentCondition progress = status.getConditions().stream()
                .filter(condition -> observed && condition.getType().equals("Progressing")).findFirst()
                .orElseGet(DeploymentCondition::new);
        RolloutState state = switch (requireNonNullElse(progress.getReason(), "")) {
            case "ProgressDeadlineExceeded" -> RolloutState.FAILED;
            case "NewReplicaSetAvailable" ->
                updated == requireNonNullElse(status.getReplicas(), 0)
                        ? RolloutState.COMPLETE
                        : RolloutState.PROGRESSING;
            default -> RolloutState.PROGRESSING;
        };
        return of(deployment).restarts.entrySet().stream().map(entry -> {
            Restart restart = entry.getValue();
            Integer completed = restart.completedReplicas();
            return new DeploymentRollout(metadata.getNamespace(), metadata.getName(), entry.getKey(), restart.version(),
                    restart.cause(), completed == null ? state : RolloutState.COMPLETE, restart.startedAt(),
                    requireNonNullElse(completed, deployment.getSpec().getReplicas()),
                    requireNonNullElse(completed, updated),
                    requireNonNullElse(completed, requireNonNullElse(status.getAvailableReplicas(), 0)),
                    completed == null && state == RolloutState.FAILED ? progress.getMessage() : null);
        });
    }
}
