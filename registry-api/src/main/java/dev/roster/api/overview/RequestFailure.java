package dev.roster.api.overview;

import dev.roster.api.rollout.ChangeRegression;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A service whose requests fail.
 *
 * @param service its name
 * @param since when the first failures were reported
 * @param errorPercent the share of its latest requests that have failed
 * @param errorPercentBefore the share before; null if it had no requests
 * @param lastChanges the last change that reached it or a dependency shortly before, and those within three seconds of that;
 *     they need not be the cause. Empty if the caller may not read all of them
 * @param undone whether all of them have been undone since
 */
public record RequestFailure(String service, Instant since, double errorPercent, @Nullable Double errorPercentBefore,
        List<ActivityEntry> lastChanges, boolean undone) {

    public RequestFailure {
        lastChanges = List.copyOf(lastChanges);
    }

    /** Returns whether a regression is about the same outage. */
    public boolean includes(ChangeRegression regression) {
        return service.equals(regression.service()) && !regression.at().isBefore(since);
    }
}
