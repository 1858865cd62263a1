package dev.roster.server.settings;

import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * What Kubernetes knows of this member.
 *
 * @param podUid UID of the pod. A removed member that joins by itself stays out while in the same pod; in a new pod it
 *     sets its data aside and rejoins.
 * @param manifest YAML as for {@code bin/roster apply}. A member applies it, with pruning and as the set {@code deployment},
 *     the first time that it leads after its start. The Helm chart declares the controller's access with it.
 * @param stopDelay How long a member keeps serving after SIGTERM, so that load balancers can remove it first. The Helm chart sets it
 *     before Kubernetes 1.30, where a {@code preStop} hook cannot sleep without a shell.
 * @param jobTokens Folder with the files {@code backup}, {@code metrics} and {@code apply}, each optional and with a random token of at
 *     least 32 characters that is valid only for that job.
 */
@ConfigurationProperties("roster.deployment")
public record DeploymentProperties(@Nullable String podUid, @Nullable String manifest, @Nullable Duration stopDelay,
        @Nullable Path jobTokens) {}
