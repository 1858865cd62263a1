package dev.roster.console.provider;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What the provider has given for one person.
 *
 * @param access the access token
 * @param begin when it was given
 * @param end when it ends
 * @param refresh what the next one is given for, null if there is none
 * @param identity the identity token by which the provider knows whom to sign out
 * @param paired the identity token that was issued with an opaque access token, null if the access token works alone
 */
public record ProviderTokens(String access, Instant begin, Instant end, @Nullable String refresh, String identity,
        @Nullable String paired) {

    /** Returns the bearer token for calls to the Roster server. */
    public String bearer() {
        return paired == null ? access : paired + '~' + access;
    }

    /** Tells whether it is time for others: some are left for the requests that are under way. */
    public boolean areOld(Instant now) {
        Duration rest = Duration.between(begin, end).dividedBy(5);
        return !now.isBefore(end.minus(rest));
    }

    @Override
    public String toString() {
        return "ProviderTokens[end=" + end + "]";
    }
}
