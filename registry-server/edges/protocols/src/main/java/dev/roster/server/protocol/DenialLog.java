package dev.roster.server.protocol;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs denied calls, since many clients hide the reason. Each message is logged once a minute. Thread-safe. */
final class DenialLog {
    static final int MAX_PER_MINUTE = 20;

    private static final Logger log = LoggerFactory.getLogger(DenialLog.class);

    private final Set<String> logged = new HashSet<>();
    private long minute;

    /** Returns whether it was logged. */
    synchronized boolean note(long nanos, String call, String address, String reason) {
        if (TimeUnit.NANOSECONDS.toMinutes(nanos) != minute) {
            minute = TimeUnit.NANOSECONDS.toMinutes(nanos);
            logged.clear();
        }
        String message = call + " from " + address + ": " + reason;
        if (logged.size() == MAX_PER_MINUTE || !logged.add(message)) {
            return false;
        }
        log.warn("Denied {}", message);
        return true;
    }
}
