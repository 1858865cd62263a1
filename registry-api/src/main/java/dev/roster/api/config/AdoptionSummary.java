package dev.roster.api.config;

import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A list entry for an item, with its adoption by applications.
 *
 * @param namespace namespace of the item
 * @param name name of the item
 * @param format the format of the content
 * @param version the current version
 * @param comment why it was published, null if not specified
 * @param publishedAt when it was published
 * @param publishedBy who published it
 * @param grayVersion the version that a gray release serves to selected clients, null if none runs
 * @param owner the responsible owner, null if not specified
 * @param labels its labels by key
 * @param status its overall status
 * @param clients how many applications watch it
 * @param applied how many of them have applied the current version or that of the gray release, as {@link ConfigAdoption} counts
 * @param failed how many report errors
 * @param example one that reports errors, null if none does
 * @param states the states of those that use one of these versions without errors
 * @param stateExample the most urgent of them that reports a property that is not in effect, null if none is known
 */
public record AdoptionSummary(String namespace, String name, ConfigFormat format, long version,
        @Nullable String comment, Instant publishedAt, String publishedBy, @Nullable Long grayVersion,
        @Nullable String owner, Map<String, String> labels, Status status, int clients, int applied, int failed,
        @Nullable ItemClient example, @Nullable ClientStates states, @Nullable ItemClient stateExample) {
    public AdoptionSummary {
        labels = Map.copyOf(labels);
    }

    /**
     * The overall status of an item; on the wire in lower case. {@code FAILED}: an application reports errors.
     * {@code CHANGING}: a gray release runs, or an application has not applied the current version yet.
     * {@code APPLIED}: all that watch it have applied it. {@code UNUSED}: none watches it.
     */
    public enum Status {
        FAILED, CHANGING, APPLIED, UNUSED
    }
}
