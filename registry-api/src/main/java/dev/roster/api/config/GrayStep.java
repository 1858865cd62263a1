package dev.roster.api.config;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One step of a gray release: which clients it adds to those of earlier steps, and how long it is observed. A client is
 * added if it is named in {@code instances}, or if it matches all other criteria of the step.
 *
 * @param instances ids of instances, at most 100; null means none
 * @param addresses IP addresses and ranges of them, at most 50; null means any
 * @param labels labels that a client must have, each with this value, at most 20; null means any
 * @param percentage the percentage of the matching clients, 0 to 100, by a hash of the id of the instance; null means
 *     all, or none if the step specifies neither addresses nor labels
 * @param bake how long until the next step, 5 s to 30 days; 5 minutes if not specified
 */
public record GrayStep(@Nullable List<String> instances, @Nullable List<String> addresses,
        @Nullable Map<String, String> labels, @Nullable Integer percentage, @Nullable Duration bake) {}
