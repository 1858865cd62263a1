package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A batch of reads in one namespace.
 *
 * @param reads 1 to {@value #MAX_READS}
 */
public record ConfigReadsRequest(@Nullable List<ConfigRead> reads) {
    /** The most reads of one batch. */
    public static final int MAX_READS = 10_000;
}
