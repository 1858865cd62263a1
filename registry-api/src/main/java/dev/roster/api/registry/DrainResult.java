package dev.roster.api.registry;

import java.util.List;

/**
 * The result of draining an instance. It is draining regardless of the outcome.
 *
 * @param revision the store revision since which it is draining
 * @param outcome how the wait ended
 * @param instance the instance since then
 * @param subscribers how many streams watch the service and acknowledge
 * @param silent how many watch it and do not acknowledge, which were not waited for
 * @param lagging how many have not acknowledged the revision
 * @param pending the lagging subscribers, furthest behind first; at most 100
 * @param unheardMembers members that did not respond, whose subscribers are unknown
 */
public record DrainResult(long revision, Outcome outcome, Instance instance, int subscribers, int silent, int lagging,
        List<Subscriber> pending, List<String> unheardMembers) {
    public DrainResult {
        pending = List.copyOf(pending);
        unheardMembers = List.copyOf(unheardMembers);
    }

    /** How a drain ends. */
    public enum Outcome {
        /** All acknowledging subscribers of the service know that the instance must get no more requests. */
        ACKNOWLEDGED,
        /** The wait timed out first. */
        DEADLINE
    }
}
