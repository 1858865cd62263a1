package dev.roster.api.overview;

import dev.roster.api.rollout.ChangeRegression;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A service whose requests fail.
 *
 * @param service its name
 * @param since when the first failures were reported
 * @param errorPercent the share of its latest requests that have failed
 * @param errorPercentBefore the share before; null if it had no requests
 * @param lastChange the last change that reached it or a dependency shortly before, which need not be the cause; null if
 *     there is none, or if the caller may not read it
 * @param undone whether that change has been undone since
 */
public record RequestFailure(String service, Instant since, double errorPercent, @Nullable Double errorPercentBefore,
        @Nullable ActivityEntry lastChange, boolean undone) {

    /** Returns whether a regression is about the same outage. */
    public boolean includes(ChangeRegression regression) {
        return service.equals(regression.service()) && !regression.at().isBefore(since);
    }
}
