package dev.roster.server.lifecycle;

import dev.roster.server.store.raft.FatalHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Halts the process without shutdown hooks, which could write or serve wrong data. The exit status {@value
 * #EXIT_STATUS} lets a supervisor recognize it.
 */
public final class HaltOnFatal implements FatalHandler {
    static final int EXIT_STATUS = 70;

    private static final Logger log = LoggerFactory.getLogger("roster.fatal");

    @Override
    public void fatal(String message, Throwable cause) {
        if (cause.getStackTrace().length == 0) {
            halt(message);
        } else {
            log.error("This member stops: {}", message, cause);
            exit();
        }
    }

    /** Halts for a reason that has no exception. */
    public void halt(String message) {
        log.error("This member stops: {}", message);
        exit();
    }

    private static void exit() {
        AsyncLog.flushAndStop();
        Runtime.getRuntime().halt(EXIT_STATUS);
    }
}
