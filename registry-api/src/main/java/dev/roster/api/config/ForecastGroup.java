package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Properties that a change would put into the same state, for the same reason.
 *
 * @param state the expected state
 * @param detail the reason, up to 500 characters
 * @param names 1 to 500 characters each; a name that ends in {@code .*} stands for all properties below it
 */
public record ForecastGroup(PropertyState state, @Nullable String detail, List<String> names) {}
