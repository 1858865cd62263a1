package dev.roster.api.overview;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The most likely cause of failing requests.
 *
 * @param kind {@code change}, {@code gray_release}, {@code canary}, {@code deployment}, {@code rotation}, {@code restore},
 *     {@code maintenance}, {@code drain}, {@code crash}, {@code stop}, {@code unhealthy}, {@code no_instance}, {@code health_indicator}, {@literal instance},
 *     {@code unreachable}, {@code unknown}, or {@code hidden} if the caller may not read it; later servers may have more
 * @param service where it is
 * @param at when it happened; null if that is not known
 * @param item that of a gray release or rotation
 * @param subject the version of a gray release, canary or deployment, the host in maintenance, or the health check
 * @param instances those that fail or were lost; empty if the service has lost its last one
 * @param by the operator who drained them or began the maintenance
 * @param evidence in English
 */
public record FailureCause(String kind, String service, @Nullable Instant at, @Nullable String item,
        @Nullable String subject, List<String> instances, @Nullable String by, @Nullable String evidence) {

    public FailureCause {
        instances = List.copyOf(instances);
    }
}
