package dev.roster.api.config;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The progress of an import.
 *
 * @param id the id chosen by the caller
 * @param phase the current phase
 * @param done how much of the phase is done
 * @param total how much there is to do in the phase; 0 if that is not known
 * @param updatedAt when the progress was last updated
 * @param problem why it has failed, null if it has not
 */
public record ConfigImportRun(String id, Phase phase, int done, int total, Instant updatedAt,
        @Nullable String problem) {

    /** The phase of an import; on the wire in lower case. */
    public enum Phase {
        READING, STORING, DONE, FAILED
    }
}
