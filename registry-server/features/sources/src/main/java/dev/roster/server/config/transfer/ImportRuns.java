package dev.roster.server.config.transfer;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.transfer.ImportRuns.ImportRun.Phase;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs this member's imports one at a time, because each may hold {@value ImportLimits#MAX_UNPACKED_BYTES} bytes. Keeps
 * the progress of the last {@value #MAX_RUNS} in memory, under names that their callers choose. Thread-safe.
 */
public final class ImportRuns {

    static final int MAX_RUNS = 100;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    private final InstantSource clock;
    private final Semaphore turn = new Semaphore(1);
    private final Map<String, ImportRun> runs = new LinkedHashMap<>();

    public ImportRuns(InstantSource clock) {
        this.clock = clock;
    }

    /** Receives the progress of an import. */
    public interface Progress {
        void reached(Phase phase, int done, int total);
    }

    /**
     * Runs an import, unless another one is running.
     *
     * @param name the name under which to track progress, null for none
     * @param work performs the import
     * @throws ImportException if one is under way
     */
    public ImportReport run(Caller caller, @Nullable String name, Function<Progress, ImportReport> work) {
        if (name != null && !NAME.matcher(name).matches()) {
            throw new InvalidArgumentException("id", name,
                    "1 to 64 letters, digits, dots, hyphens and underscores, beginning with a letter or a digit");
        }
        if (!turn.tryAcquire()) {
            throw ImportException.busy();
        }
        Progress progress = (phase, done, total) -> note(caller, name, phase, done, total, null);
        try {
            progress.reached(Phase.READING, 0, 0);
            ImportReport report = work.apply(progress);
            progress.reached(Phase.DONE, report.items().size(), report.items().size());
            return report;
        } catch (RuntimeException e) {
            // The caller gets the exception; this records it for progress queries.
            note(caller, name, Phase.FAILED, 0, 0, e.getMessage());
            throw e;
        } finally {
            turn.release();
        }
    }

    /**
     * Returns the progress of an import.
     *
     * @throws ImportException if this member knows none of that name
     */
    public ImportRun get(Caller caller, String name) {
        synchronized (runs) {
            ImportRun run = runs.get(name);
            if (run == null || !(run.by().equals(caller.name()) || caller.may(Role.READER, AccessScope.EVERYWHERE))) {
                throw ImportException.notFound(name);
            }
            return run;
        }
    }

    private void note(Caller caller, @Nullable String name, Phase phase, int done, int total,
            @Nullable String problem) {
        if (name == null) {
            return;
        }
        synchronized (runs) {
            runs.remove(name);
            runs.put(name, new ImportRun(name, caller.name(), phase, done, total, clock.instant(), problem));
            if (runs.size() > MAX_RUNS) {
                runs.remove(runs.keySet().iterator().next());
            }
        }
    }

    /**
     * The progress of an import.
     *
     * @param name chosen by the caller
     * @param by the user who started it
     * @param phase what is being done
     * @param done how much of the phase is done: items that are checked, parts that are stored
     * @param total how much there is to do in the phase; 0 if that is not known
     * @param updatedAt when this was so
     * @param problem why it has failed, otherwise null
     */
    public record ImportRun(String name, String by, Phase phase, int done, int total, Instant updatedAt,
            @Nullable String problem) {

        public enum Phase {
            /** The archive is read, and its documents are checked. */
            READING,
            /** Parts of the transaction are being stored; they are not visible yet. */
            STORING,
            /** All is done. */
            DONE,
            /** Nothing was changed. */
            FAILED
        }
    }
}
