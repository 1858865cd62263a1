package dev.roster.system.secretstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.roster.api.secrets.StoreFailure.Cause;
import dev.roster.server.config.reference.StoreClient;
import dev.roster.server.config.reference.StoreReadException;
import org.assertj.core.api.AbstractStringAssert;

/** Assertions on reads that fail. */
final class StoreFailures {
    private StoreFailures() {}

    /** Returns an assertion on the message. */
    static AbstractStringAssert<?> assertFails(StoreClient client, String path, Cause cause) {
        StoreReadException failure = catchThrowableOfType(StoreReadException.class, () -> client.read(path));
        assertThat(failure).isNotNull();
        assertThat(failure.kind()).as(failure::getMessage).isEqualTo(cause);
        return assertThat(failure.getMessage());
    }
}
