package dev.roster.api.config;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Labels to add to several items.
 *
 * @param items the labels by the name of their item; up to 200 items
 */
public record ConfigLabelsRequest(@Nullable Map<String, Map<String, String>> items) {}
