package dev.roster.api.canary;

import dev.roster.api.rollout.RolloutAnalysis;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a service's canary.
 *
 * @param version the new version
 * @param baseline the version that it is compared with; null for all others
 * @param phase whether it is running
 * @param reason what it waits for, or why it has ended
 * @param percent the share of the requests that the plan gives it now
 * @param step the current or last step, from 1
 * @param steps the plan's percentages
 * @param interval the minimum duration of a step
 * @param minCalls how many calls each side needs in a step
 * @param since when the step began or the canary ended
 * @param by the user who caused that; null if it was automatic
 * @param canaryCalls calls of the new version in that step
 * @param baselineCalls calls of the baseline in that step
 * @param unheardMembers members that did not respond, whose counts are missing
 * @param actualPercent its share with the instances that are healthy now, of the requests that meet no rule's
 *     condition
 * @param analysis the verdict with its evidence; null after a promotion or a user's decision
 * @param actions what the caller may do with it now
 * @param needsReason whether the caller has to give a reason for these, as a user on call who is no editor
 */
public record CanaryStatus(String version, @Nullable String baseline, CanaryPhase phase, CanaryReason reason,
        int percent, int step, List<Integer> steps, Duration interval, int minCalls, Instant since, @Nullable String by,
        CallSummary canaryCalls, CallSummary baselineCalls, List<String> unheardMembers,
        @Nullable Double actualPercent, @Nullable RolloutAnalysis analysis,
        @Nullable List<CanaryActionRequest.CanaryAction> actions, boolean needsReason) {

    public CanaryStatus {
        steps = List.copyOf(steps);
        unheardMembers = List.copyOf(unheardMembers);
    }
}
