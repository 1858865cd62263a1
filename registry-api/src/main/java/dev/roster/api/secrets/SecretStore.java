package dev.roster.api.secrets;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A secret store that is bound to a namespace. Its credential is never returned.
 *
 * @param name the marker of its references: {@code vault} or {@code aws}, optionally with a suffix, as in {@code vault-db}
 * @param number counts the changes of its settings, for {@code If-Match}
 * @param connection where it is
 * @param access which items may refer to which paths
 * @param pollInterval how often its secrets are read
 * @param secrets how many of its secrets items refer to
 * @param failure the oldest failure among them, null if there is none
 * @param credentialExpiresAt when its credential stops working; null if it does not, or if that is not known
 */
public record SecretStore(String name, long number, StoreConnection connection, List<StoreAccess> access,
        Duration pollInterval, int secrets, @Nullable StoreFailure failure, @Nullable Instant credentialExpiresAt) {

    /** How long before the expiry of a credential Roster begins to warn. */
    public static final Duration EXPIRY_WARNING = Duration.ofDays(7);

    public SecretStore {
        access = List.copyOf(access);
    }

    /** Returns whether its credential has expired, or does so within {@link #EXPIRY_WARNING}. */
    public boolean expiresSoonAfter(Instant now) {
        return credentialExpiresAt != null && now.plus(EXPIRY_WARNING).isAfter(credentialExpiresAt);
    }
}
