package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An item that differs between two namespaces.
 *
 * @param name its name
 * @param fromVersion its version in the source; null if it is absent, so that promoting deletes it
 * @param toVersion its version in the target, null if it is absent
 * @param obstacle why the caller cannot promote it, null if no obstacle is known
 * @param problem details of the obstacles {@code unsupported} and {@code secret}, otherwise null
 * @param properties those that differ, with the target's value as {@code before}; null unless they were asked for and can be read
 */
public record PromotableItem(String name, @Nullable Long fromVersion, @Nullable Long toVersion,
        @Nullable PromotionObstacle obstacle, @Nullable String problem, @Nullable List<PromotedProperty> properties) {}
