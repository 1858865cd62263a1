package dev.roster.api.config;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the details of an item; omitted fields are cleared.
 *
 * @param labels at most 32, by key; null for none
 * @param owner the responsible owner, up to 200 characters
 * @param description what it is for, up to 2,000 characters
 * @param emergency why a change of the labels {@code apollo/*} or {@code nacos/*} cannot wait for review; for admins
 */
public record ConfigDetailsRequest(@Nullable Map<String, String> labels, @Nullable String owner,
        @Nullable String description, @Nullable String emergency) {

    /** Creates one without {@code emergency}. */
    public ConfigDetailsRequest(@Nullable Map<String, String> labels, @Nullable String owner,
            @Nullable String description) {
        this(labels, owner, description, null);
    }
}
