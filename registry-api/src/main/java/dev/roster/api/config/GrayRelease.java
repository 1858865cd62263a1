package dev.roster.api.config;

import dev.roster.api.rollout.RolloutAnalysis;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A version of an item that is live for some, or was.
 *
 * @param namespace namespace of the item
 * @param name name of the item
 * @param version the version, which is also the name of the gray release
 * @param baseVersion the version that everybody else has
 * @param number 1 at first, one more for each event
 * @param status how it stands
 * @param startedBy who began it
 * @param startedAt when
 * @param step how many steps have been made, 1 at first
 * @param stepSince since when it bakes
 * @param steps all steps
 * @param automatic whether steps are made without being asked for
 * @param minClients how many must run with it before that
 * @param maxErrorPercentage how many of a hundred may report errors
 * @param maxUnhealthyPercentage how many of a hundred may be not well
 * @param adoption what applications make of the version now
 * @param timeline what happened, the first first
 * @param warnings reasons to doubt that it tests its version; empty once it has ended, null from an older server
 * @param analysis what the served requests show; null once it has ended, in an overview, and from an older server
 * @param together the other items whose releases advance and end with this one; null if there are none, and in an overview
 */
public record GrayRelease(String namespace, String name, long version, long baseVersion, long number, Status status,
        String startedBy, Instant startedAt, int step, Instant stepSince, List<GrayStep> steps, boolean automatic,
        int minClients, int maxErrorPercentage, int maxUnhealthyPercentage, AdoptedVersion adoption,
        List<GrayEvent> timeline, @Nullable List<GrayWarning> warnings, @Nullable RolloutAnalysis analysis,
        @Nullable List<String> together) {

    /** How a gray release stands; on the wire in lower case. */
    public enum Status {
        RUNNING, PAUSED, PROMOTED, ABORTED, ROLLED_BACK
    }

    public GrayRelease {
        steps = List.copyOf(steps);
        timeline = List.copyOf(timeline);
        warnings = warnings == null ? null : List.copyOf(warnings);
    }

    /** Creates a gray release without an analysis. */
    public GrayRelease(String namespace, String name, long version, long baseVersion, long number, Status status,
            String startedBy, Instant startedAt, int step, Instant stepSince, List<GrayStep> steps, boolean automatic,
            int minClients, int maxErrorPercentage, int maxUnhealthyPercentage, AdoptedVersion adoption,
            List<GrayEvent> timeline, @Nullable List<GrayWarning> warnings) {
        this(namespace, name, version, baseVersion, number, status, startedBy, startedAt, step, stepSince, steps,
                automatic, minClients, maxErrorPercentage, maxUnhealthyPercentage, adoption, timeline, warnings, null,
                null);
    }

    /** Creates a gray release without warnings. */
    public GrayRelease(String namespace, String name, long version, long baseVersion, long number, Status status,
            String startedBy, Instant startedAt, int step, Instant stepSince, List<GrayStep> steps, boolean automatic,
            int minClients, int maxErrorPercentage, int maxUnhealthyPercentage, AdoptedVersion adoption,
            List<GrayEvent> timeline) {
        this(namespace, name, version, baseVersion, number, status, startedBy, startedAt, step, stepSince, steps,
                automatic, minClients, maxErrorPercentage, maxUnhealthyPercentage, adoption, timeline, null);
    }
}
