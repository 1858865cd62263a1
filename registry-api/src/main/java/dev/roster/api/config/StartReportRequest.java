package dev.roster.api.config;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The versions that an instance runs with, could not start with, or is about to start with.
 *
 * @param profiles its active profiles, in their order
 * @param build the same for all instances with the same code; up to 128 characters
 * @param versions by {@code namespace/item}, with 0 for an item that does not exist; at most 100
 * @param outcome null in a request for advice
 * @param failure the cause, with the outcome {@code failed}
 * @param denied in a request for advice, the items that it may not read, as {@code namespace/item}
 */
public record StartReportRequest(@Nullable List<String> profiles, @Nullable String build,
        @Nullable Map<String, Long> versions, @Nullable Outcome outcome, @Nullable StartFailure failure,
        @Nullable List<String> denied) {

    /** What became of the versions; on the wire in lower case. */
    public enum Outcome {
        /** It has started with them. */
        STARTED,
        /** It has refreshed to them, which does not prove the values that are read only once. */
        APPLIED,
        /** It has failed to start with them. */
        FAILED,
        /** After that failure, it has started with earlier versions, which confirms the cause. */
        FALLBACK_STARTED,
        /** After that failure, it has failed with earlier versions too, so the cause is probably another. */
        FALLBACK_FAILED
    }
}
