package dev.roster.api.kubernetes;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster's controller in one namespace of Roster. Its leading replica sends it every 10 seconds and
 * after a change. It replaces the previous report; an equal one causes no write.
 *
 * @param replica the name of the reporting pod
 * @param version the version of its program, null if unknown
 * @param kubernetesUnreachableSince since when it cannot use the Kubernetes API, null while it can
 * @param problems what it cannot synchronize, and why
 * @param rollouts the latest rollout for each Deployment and item
 */
public record ControllerReport(String replica, @Nullable String version, @Nullable Instant kubernetesUnreachableSince,
        List<String> problems, List<DeploymentRollout> rollouts) {

    /** Maximum number of problems. */
    public static final int MAX_PROBLEMS = 20;
    /** Maximum number of rollouts. */
    public static final int MAX_ROLLOUTS = 200;
    /** Longer problems and messages are truncated. */
    public static final int MAX_TEXT = 300;

    public ControllerReport {
        problems = problems == null ? List.of() : List.copyOf(problems);
        rollouts = rollouts == null ? List.of() : List.copyOf(rollouts);
    }
}
