package dev.roster.console.kubernetes;

import dev.roster.api.kubernetes.ControllerListing;
import dev.roster.api.kubernetes.ControllerStatus;
import dev.roster.api.kubernetes.DeploymentRollout;
import dev.roster.api.kubernetes.DeploymentRollout.RolloutState;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.ui.Model;

/** The Kubernetes controllers of a namespace, for the fragments in {@code console/kubernetes/parts}. */
public record KubernetesView(List<ControllerStatus> controllers) {

    /** Adds the view to a model as {@code kubernetes}. */
    public static void addTo(Model model, String ns, Api api) {
        model.addAttribute("kubernetes", new KubernetesView(
                api.ask(ApiCall.get("/namespaces/{ns}/controllers", ns), ControllerListing.class).controllers()));
    }

    /** Returns the controllers that are silent or cannot reach their cluster. */
    public List<ControllerStatus> disconnected() {
        return controllers.stream().filter(one -> disconnectedSince(one) != null).toList();
    }

    /** Counts the controllers that are disconnected or report a problem. */
    public long needingAttention() {
        return controllers.stream().filter(one -> disconnectedSince(one) != null || !one.report().problems().isEmpty())
                .count();
    }

    /** Returns the rollouts that a version of an item caused, the failed and unfinished ones first. */
    public List<RolloutRow> rollouts(String item, long version) {
        List<RolloutState> order = List.of(RolloutState.FAILED, RolloutState.PROGRESSING, RolloutState.COMPLETE);
        return controllers.stream().flatMap(controller -> controller.report().rollouts().stream()
                .filter(one -> one.item().equals(item) && one.version() == version)
                .map(one -> new RolloutRow(controller.cluster(), one,
                        one.state() == RolloutState.COMPLETE ? null : disconnectedSince(controller))))
                .sorted(Comparator.comparingInt(row -> order.indexOf(row.rollout().state()))).toList();
    }

    private static @Nullable Instant disconnectedSince(ControllerStatus controller) {
        Instant unreachable = controller.report().kubernetesUnreachableSince();
        return unreachable != null ? unreachable : controller.silentSince();
    }

    /**
     * A rollout in a cluster.
     *
     * @param unknownSince since when its progress is not reported, null if it is current
     */
    public record RolloutRow(String cluster, DeploymentRollout rollout, @Nullable Instant unknownSince) {

        /** Returns the CSS class of its state. */
        public String mark() {
            return switch (rollout.state()) {
                case COMPLETE -> "up";
                case PROGRESSING -> "waiting";
                case FAILED -> "down";
            };
        }
    }
}
