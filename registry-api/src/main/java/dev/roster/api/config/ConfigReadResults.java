package dev.roster.api.config;

import java.util.List;

/**
 * The responses to a batch of reads.
 *
 * @param results those of the first reads, in order, and at least one. The client sends the other reads again
 */
public record ConfigReadResults(List<ConfigReadResult> results) {
    public ConfigReadResults {
        results = List.copyOf(results);
    }
}
