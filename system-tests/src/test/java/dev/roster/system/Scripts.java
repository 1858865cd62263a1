package dev.roster.system;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Starts scripts that a test has just written. */
public final class Scripts {
    private static final int ATTEMPTS = 200;
    private static final Duration PAUSE = Duration.ofMillis(50);

    private Scripts() {}

    /**
     * Starts the process, and retries while its file is busy (ETXTBSY). A process that any other test starts while the
     * script is written inherits the open file for a moment, and Linux does not run a file that is open for writing.
     */
    public static Process start(ProcessBuilder builder) throws IOException {
        for (int attempt = 1;; attempt++) {
            try {
                return builder.start();
            } catch (IOException e) {
                if (attempt == ATTEMPTS || !String.valueOf(e.getMessage()).contains("Text file busy")) {
                    throw e;
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }
}
