package dev.roster.api.registry;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports an instance as unhealthy.
 *
 * @param registration what the instance registers when it is healthy; not persistent, without checks
 * @param failing its failing health indicators, 1 to 10
 */
public record UnhealthyRequest(@Nullable InstanceRegistration registration, @Nullable List<FailingIndicator> failing) {}
