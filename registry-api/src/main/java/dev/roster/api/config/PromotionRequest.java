package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects what to promote into a namespace.
 *
 * @param from the source namespace; required
 * @param application the application whose properties were compared; required for single properties
 * @param fromProfiles its profiles in the source, null for none
 * @param toProfiles its profiles in the target, null for the same
 * @param revision the revision of the comparison or preview that the caller saw; required except for a preview
 * @param properties names of properties or lists, null for none
 * @param items names of whole items, null for none
 * @param title title of the change set, null for one that names the source
 * @param description description of the change set, null for none
 * @param preview true to return the drafts and change nothing
 * @param enableFlags whether flags that are disabled in the target may be enabled
 * @param includeSecrets whether whole items also replace, add and remove secrets and the logins beside them
 * @param branch for a target that follows Git: a new branch to push the change to, instead of a change set
 * @param files for a target that follows Git: true to return the changed files, instead of a change set
 */
public record PromotionRequest(@Nullable String from, @Nullable String application, @Nullable List<String> fromProfiles,
        @Nullable List<String> toProfiles, @Nullable Long revision, @Nullable List<String> properties,
        @Nullable List<String> items, @Nullable String title, @Nullable String description,
        @Nullable Boolean preview, @Nullable Boolean enableFlags, @Nullable Boolean includeSecrets,
        @Nullable String branch, @Nullable Boolean files) {
    /** Creates one for a change set. */
    public PromotionRequest(@Nullable String from, @Nullable String application, @Nullable List<String> fromProfiles,
            @Nullable List<String> toProfiles, @Nullable Long revision, @Nullable List<String> properties,
            @Nullable List<String> items, @Nullable String title, @Nullable String description,
            @Nullable Boolean preview, @Nullable Boolean enableFlags, @Nullable Boolean includeSecrets) {
        this(from, application, fromProfiles, toProfiles, revision, properties, items, title, description, preview,
                enableFlags, includeSecrets, null, null);
    }

    /** Creates one without {@code includeSecrets}. */
    public PromotionRequest(@Nullable String from, @Nullable String application, @Nullable List<String> fromProfiles,
            @Nullable List<String> toProfiles, @Nullable Long revision, @Nullable List<String> properties,
            @Nullable List<String> items, @Nullable String title, @Nullable String description,
            @Nullable Boolean preview, @Nullable Boolean enableFlags) {
        this(from, application, fromProfiles, toProfiles, revision, properties, items, title, description, preview,
                enableFlags, null);
    }

    /** Creates one without {@code enableFlags}. */
    public PromotionRequest(@Nullable String from, @Nullable String application, @Nullable List<String> fromProfiles,
            @Nullable List<String> toProfiles, @Nullable Long revision, @Nullable List<String> properties,
            @Nullable List<String> items, @Nullable String title, @Nullable String description,
            @Nullable Boolean preview) {
        this(from, application, fromProfiles, toProfiles, revision, properties, items, title, description, preview,
                null);
    }
}
