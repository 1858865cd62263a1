package dev.roster.api.secrets;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Binds a secret store to a namespace.
 *
 * @param connection required
 * @param credential the token, secret id or secret access key; if left out it stays, unless the address or the sign-in changes
 * @param access which items may refer to which paths; none by default
 * @param pollInterval 1 second to 1 day, 30 seconds by default
 */
public record SecretStoreRequest(@Nullable StoreConnection connection, @Nullable String credential,
        @Nullable List<StoreAccess> access, @Nullable Duration pollInterval) {

    /** Leaves out the credential. */
    @Override
    public String toString() {
        return "SecretStoreRequest[access=" + access + ", pollInterval=" + pollInterval + "]";
    }
}
