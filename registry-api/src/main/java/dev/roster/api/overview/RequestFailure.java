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
 * @param lastChanges the publications that the evidence points to; empty unless the cause is a change

 * @param undone whether all of them have been undone since
 * @param message the failure and its cause, in English
 * @param calls the chain of services whose calls fail, from the one that it calls to the one with the cause
 * @param callErrorPercent the share of its latest calls to the first of these that have failed; null if it has reported none
 * @param cause its most likely cause
 * @param alsoFailing in a finding, the other services that fail for that cause
 * @param recentChanges the last changes before it, if the cause is not known; nothing points to them
 */
public record RequestFailure(String service, Instant since, double errorPercent, @Nullable Double errorPercentBefore,
        List<ActivityEntry> lastChanges, boolean undone, @Nullable String message,
        @Nullable List<String> calls, @Nullable Double callErrorPercent, @Nullable FailureCause cause,
        @Nullable List<String> alsoFailing, @Nullable List<ActivityEntry> recentChanges) {

    public RequestFailure {
        lastChanges = List.copyOf(lastChanges);
    }

    /** Returns whether a regression is about the same outage. */
    public boolean includes(ChangeRegression regression) {
        return !regression.atStart() && service.equals(regression.service()) && !regression.at().isBefore(since);
    }
}
