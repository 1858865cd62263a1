package dev.roster.api.security;

import java.time.Instant;
import java.util.List;

/**
 * An application with its own identity, independent of any user.
 *
 * @param namespace where its service is
 * @param name that of its service and its configuration
 * @param profiles under which it runs
 * @param createdBy who created it
 * @param createdAt when
 * @param revision store revision of its last change
 * @param pipeline whether it is the account of a pipeline, which has only its grants
 */
public record Application(String namespace, String name, List<String> profiles, String createdBy, Instant createdAt,
        long revision, boolean pipeline) {
    public Application {
        profiles = List.copyOf(profiles);
    }
}
