package dev.roster.server.trust;

import dev.roster.api.secrets.StoreFailure.Cause;
import dev.roster.server.config.reference.StoreReadException;
import dev.roster.server.config.secret.MasterKeyUnavailableException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Why a member cannot use a master key.
 *
 * @param cause one of {@link #CAUSES}
 */
public record KeyProblem(String cause, String message) {
    private static final String MISSING = "missing";

    /** The member lacks the key, or its service fails in one of these ways. */
    public static final List<String> CAUSES = Stream.concat(Stream.of(MISSING),
            EnumSet.complementOf(EnumSet.of(Cause.NOT_ALLOWED, Cause.NO_MASTER_KEY)).stream().map(KeyProblem::label))
            .toList();

    static KeyProblem of(String masterKey, RuntimeException failure) {
        return new KeyProblem(failure.getCause() instanceof StoreReadException remote ? label(remote.kind()) : MISSING,
                failure instanceof MasterKeyUnavailableException
                        ? String.valueOf(failure.getMessage())
                        : "master key " + masterKey + " failed with " + failure);
    }

    private static String label(Cause cause) {
        return cause.name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether a key management service is the cause. */
    public boolean isRemote() {
        return !cause.equals(MISSING);
    }
}
