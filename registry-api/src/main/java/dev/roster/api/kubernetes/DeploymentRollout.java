package dev.roster.api.kubernetes;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A restart of a Deployment for a version of a configuration item.
 *
 * @param kubernetesNamespace the namespace of the Deployment
 * @param deployment its name
 * @param item the item that changed
 * @param version the version of the item that caused the restart
 * @param cause why that version needs a restart
 * @param state how far the rollout is
 * @param startedAt when the controller started it
 * @param replicas how many pods the Deployment should have
 * @param updatedReplicas how many have the new pod template
 * @param availableReplicas how many are available, old or new
 * @param message Kubernetes' explanation of a failure, otherwise null
 */
public record DeploymentRollout(String kubernetesNamespace, String deployment, String item, long version,
        RolloutCause cause, RolloutState state, Instant startedAt, int replicas, int updatedReplicas,
        int availableReplicas, @Nullable String message) {

    /** Why a Deployment is restarted. */
    public enum RolloutCause {
        /** Its instances report properties that need a restart. */
        PROPERTIES,
        /** Its ConfigMap or Secret changed. */
        FILES
    }

    /** The progress of a rollout, as {@code kubectl rollout status} judges it. */
    public enum RolloutState {
        /** Pods are being replaced. */
        PROGRESSING,
        /** All pods are new and available. */
        COMPLETE,
        /** The Deployment exceeded its progress deadline. */
        FAILED
    }
}
