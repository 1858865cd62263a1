package dev.roster.api.rollout;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Replaces the {@linkplain RolloutSettings rollout policy} of a namespace. A null field gets its default. */
public record RolloutSettingsRequest(@Nullable Boolean automaticUndo, @Nullable Integer minRequests,
        @Nullable Boolean waitForCapacity, @Nullable Boolean manualPromotion, @Nullable Duration deadline,
        @Nullable List<RolloutStep> defaultSteps, @Nullable String query, @Nullable String dataQuery) {}
