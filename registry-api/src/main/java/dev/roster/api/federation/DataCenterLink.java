package dev.roster.api.federation;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How the link to another data center is.
 *
 * @param name name of the other one
 * @param state whether it works
 * @param since since when it is so, by the clock of this cluster; null while it is connecting
 * @param silent for how long nothing was heard of the other one
 * @param lag how old the newest state that the follower has is at most, null if that is not known yet
 * @param problem why the other one cannot be followed, wholly or in part; null if it can or nobody knows
 */
public record DataCenterLink(String name, State state, @Nullable Instant since, Duration silent,
        @Nullable Duration lag, @Nullable String problem) {

    /** Whether a link works; on the wire in lower case. */
    public enum State {
        CONNECTING, CONNECTED, BROKEN
    }
}
