package dev.roster.controller;

import static java.util.Objects.requireNonNullElse;

import dev.roster.api.kubernetes.DeploymentRollout;
import dev.roster.api.kubernetes.DeploymentRollout.RolloutCause;
import dev.roster.api.kubernetes.DeploymentRollout.RolloutState;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodSpec;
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
 * version or rotation causes at most one, whichever replica leads.
 *
 * @param format 1
 * @param files the version of each ConfigMap and Secret that the pods have; 0 if it was empty or missing
 * @param digests their contents. Histories that 0.2.0 stored have none.
 * @param restarts the latest for each item
 */
record RestartHistory(int format, Map<String, Long> files, Map<String, String> digests, Map<String, Restart> restarts) {
    static final String ANNOTATION = "roster.dev/restarts";
    private static final int FORMAT = 1;
    private static final Instant LATEST = Instant.parse("2199-01-01T00:00:00Z");

    /**
     * Once {@code completedReplicas} is set, later rollouts of the Deployment no longer count for this version.
     *
     * @param rotation the item's revision that the pods reported, if a secret of it was ever rotated.
     */
    record Restart(long version, RolloutCause cause, Instant startedAt, @Nullable Integer completedReplicas,
            @Nullable Long rotation) {
        Restart {
            Objects.requireNonNull(cause);
            // Roster would reject the whole status report for such a value.
            if (version < 0 || startedAt.isBefore(Instant.EPOCH) || startedAt.isAfter(LATEST)
                    || (completedReplicas != null && completedReplicas < 0)) {
                throw new IllegalArgumentException("a number or time is out of range");
            }
        }
    }

    RestartHistory {
        files = new TreeMap<>(Map.copyOf(files));
        digests = new TreeMap<>(digests == null ? Map.of() : Map.copyOf(digests));
        restarts = new TreeMap<>(Map.copyOf(restarts));
        if (!restarts.keySet().stream().allMatch(item -> item.matches("[!-~]{1,255}"))) {
            throw new IllegalArgumentException("an item's name is invalid");
        }
    }

    /** Returns a copy that the caller may change. A damaged annotation counts as none. */
    static RestartHistory of(Deployment deployment) {
        var none = new RestartHistory(FORMAT, Map.of(), Map.of(), Map.of());
        try {
            String json = deployment.getMetadata().getAnnotations().getOrDefault(ANNOTATION, "null");
            return requireNonNullElse(JsonMapper.shared().readValue(json, RestartHistory.class), none);
        } catch (JacksonException _) {
            return none;
        }
    }

    /**
     * Adds a restart for each file that has changed. One that is seen for the first time is only recorded, so opting in
     * restarts nothing. Pods wait for a required ConfigMap, but start without an optional one, so its absence is recorded.
     */
    void recordFiles(PodSpec pod, DeliveredFiles delivered, Instant now) {
        Map<String, Boolean> references = DeliveredFiles.references(pod);
        files.keySet().retainAll(references.keySet());
        digests.keySet().retainAll(references.keySet());
        references.forEach((reference, optional) -> {
            delivered.find(reference).ifPresent(file -> recordFile(reference, file, now));
            if (optional && delivered.isMissing(reference)) {
                files.put(reference, 0L);
                digests.remove(reference);
            }
        });
    }

    private void recordFile(String reference, DeliveredFiles.Delivery file, Instant now) {
        Long version = files.putIfAbsent(reference, file.version());
        if (file.version() == 0) {
            return;
        }
        files.put(reference, file.version());
        String digest = digests.put(reference, file.digest());
        if (version != null && (digest == null ? version != file.version() : !digest.equals(file.digest()))) {
            restarts.put(file.item(), new Restart(file.version(), RolloutCause.FILES, now, null, null));
        }
    }

    void recordCompleted(Deployment deployment) {
        rollouts(deployment).filter(rollout -> rollout.state() == RolloutState.COMPLETE).forEach(rollout -> restarts
                .computeIfPresent(rollout.item(), (_, last) -> new Restart(rollout.version(), rollout.cause(),
                        rollout.startedAt(), rollout.replicas(), last.rotation())));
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
