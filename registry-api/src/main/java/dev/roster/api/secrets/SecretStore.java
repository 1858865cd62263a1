package dev.roster.api.secrets;

import java.time.Duration;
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
 */
public record SecretStore(String name, long number, StoreConnection connection, List<StoreAccess> access,
        Duration pollInterval, int secrets, @Nullable StoreFailure failure) {

    public SecretStore {
        access = List.copyOf(access);
    }
}
