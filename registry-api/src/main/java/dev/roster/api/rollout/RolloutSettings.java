package dev.roster.api.rollout;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rollout policy of a namespace.
 *
 * @param automaticUndo whether a publication is undone if the requests of its application fail right after it
 * @param minRequests how many requests the new version of a gray release must serve in each step
 * @param waitForCapacity whether a canary's step waits until its instances can carry the step's share
 * @param manualPromotion whether gray releases and canaries stop after their last step, until a user promotes them
 * @param deadline how long a step may be overdue before a notification is sent
 * @param defaultSteps the steps in which every change is released; empty if changes reach all clients at once
 * @param query the PromQL expression that fails a rollout by returning a series; null for none
 * @param dataQuery the expression that must return a series before a step advances; null for none
 * @param number 0 for the defaults, incremented on each update
 */
public record RolloutSettings(boolean automaticUndo, int minRequests, boolean waitForCapacity, boolean manualPromotion,
        Duration deadline, List<RolloutStep> defaultSteps, @Nullable String query, @Nullable String dataQuery,
        long number) {}
