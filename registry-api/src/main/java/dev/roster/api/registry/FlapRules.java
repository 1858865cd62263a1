package dev.roster.api.registry;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * When instances of a service count as flapping, and how long they are then excluded. Responses contain all fields.
 *
 * @param changes how many changes within the window, 2 to 20; 0 disables flap detection; null means 6
 * @param window how far back changes count, 10 s to 1 day; null means 5 minutes
 * @param quiet for how long nothing must have changed before an instance comes back, 1 s to 1 day; null means 1 minute
 */
public record FlapRules(@Nullable Integer changes, @Nullable Duration window, @Nullable Duration quiet) {}
