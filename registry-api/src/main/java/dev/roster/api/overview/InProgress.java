package dev.roster.api.overview;

import dev.roster.api.logging.ServiceLogLevel;
import dev.roster.api.rollout.Rollout;
import java.util.List;

/**
 * What lasts for a while and then ends. Each list is cut to the limit that was asked for.
 *
 * @param rollouts the gray releases and canaries that run or are paused
 * @param logLevels the temporary log levels of the services that the caller edits
 */
public record InProgress(List<Rollout> rollouts, List<ServiceLogLevel> logLevels) {
    public InProgress {
        rollouts = List.copyOf(rollouts);
        logLevels = List.copyOf(logLevels);
    }
}
