package dev.roster.api.config;

import dev.roster.api.rollout.RolloutAnalysis;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A gray (canary) release: a version of an item that is, or was, served to selected clients only.
 *
 * @param namespace namespace of the item
 * @param name name of the item
 * @param version the version, which is also the name of the gray release
 * @param baseVersion the version that all other clients have
 * @param number 1 at first, one more for each event
 * @param status its status
 * @param startedBy who started it
 * @param startedAt when
 * @param step how many steps have been made, 1 at first
 * @param stepSince when the step's bake time began
 * @param steps all steps
 * @param automatic whether it advances automatically
 * @param minClients how many clients must apply it before it advances automatically
 * @param maxErrorPercentage the percentage of clients that may report errors
 * @param maxUnhealthyPercentage the percentage of clients that may be unhealthy
 * @param adoption the current adoption of the version
 * @param timeline its events, oldest first
 * @param warnings reasons to doubt that it tests its version; empty once it has ended
 * @param analysis what the served requests show; null once it has ended, and in an overview
 * @param together the other items whose releases advance and end with this one; null if there are none, and in an overview
 * @param actions what the caller may do with it now; null in an overview
 * @param needsReason whether the caller has to give a reason for these, as a user on call who is no editor
 */
public record GrayRelease(String namespace, String name, long version, long baseVersion, long number, Status status,
        String startedBy, Instant startedAt, int step, Instant stepSince, List<GrayStep> steps, boolean automatic,
        int minClients, int maxErrorPercentage, int maxUnhealthyPercentage, AdoptedVersion adoption,
        List<GrayEvent> timeline, @Nullable List<GrayWarning> warnings, @Nullable RolloutAnalysis analysis,
        @Nullable List<String> together, @Nullable List<GrayActionRequest.Action> actions, boolean needsReason) {

    /** The status of a gray release; on the wire in lower case. */
    public enum Status {
        RUNNING, PAUSED, PROMOTED, ABORTED, ROLLED_BACK
    }

    public GrayRelease {
        steps = List.copyOf(steps);
        timeline = List.copyOf(timeline);
        warnings = warnings == null ? null : List.copyOf(warnings);
    }
}
