package dev.roster.api.federation;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The status of the link to another data center.
 *
 * @param name name of the other data center
 * @param state whether it works
 * @param since when it entered this state, by the clock of this cluster; null while it is connecting
 * @param silent the time since the last contact with the other data center
 * @param lag the maximum age of the follower's newest state, null if not known yet
 * @param problem why the other one cannot be followed, wholly or in part; null if it can or that is unknown
 */
public record DataCenterLink(String name, State state, @Nullable Instant since, Duration silent,
        @Nullable Duration lag, @Nullable String problem) {

    /** Whether a link works; on the wire in lower case. */
    public enum State {
        CONNECTING, CONNECTED, BROKEN
    }
}
