package dev.roster.api.config;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a configuration client, by which gray (canary) releases select it.
 *
 * @param instance id of the instance, used for selection by percentage; null is never selected by a percentage
 * @param address its IP address, null for the one that the request comes from
 * @param labels further attributes, at most 20; null means none
 */
public record ConfigClient(@Nullable String instance, @Nullable String address, @Nullable Map<String, String> labels) {}
