package dev.roster.api.flags;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The flags of a set that an application has evaluated since its last report.
 *
 * @param flags required; unknown keys are ignored
 */
public record FlagUsesRequest(@Nullable List<String> flags) {}
