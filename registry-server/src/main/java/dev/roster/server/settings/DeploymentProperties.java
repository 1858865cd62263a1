package dev.roster.server.settings;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * What Kubernetes knows of this member.
 *
 * @param podUid UID of the pod. A member that joins by itself and was removed stays out in the same pod; in another one it sets its data
 *     aside and joins anew.
 */
@ConfigurationProperties("roster.deployment")
public record DeploymentProperties(@Nullable String podUid) {}
