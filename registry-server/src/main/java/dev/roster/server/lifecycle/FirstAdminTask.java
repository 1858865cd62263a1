package dev.roster.server.lifecycle;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.security.AccessException;
import dev.roster.server.security.FirstAdmin;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the first admin when the server starts. The member is not ready until there is one. */
public final class FirstAdminTask {
    private static final Logger log = LoggerFactory.getLogger(FirstAdminTask.class);

    /** Between attempts when the operator must act first. */
    private static final Duration LONG_PAUSE = Duration.ofSeconds(10);

    private final FirstAdmin firstAdmin;
    private final StartReport report;
    private volatile boolean settled;

    public FirstAdminTask(FirstAdmin firstAdmin, StartReport report) {
        this.firstAdmin = firstAdmin;
        this.report = report;
    }

    /** Returns whether there is an admin. */
    public boolean isSettled() {
        return settled;
    }

    /** Makes one attempt. The store throws while there is no leader. */
    public void attempt() throws InterruptedException {
        try {
            report.settled(firstAdmin.ensure());
            settled = true;
        } catch (IOException | AccessException | InvalidArgumentException e) {
            log.error("The first admin cannot be created: {}", e.toString());
            Thread.sleep(LONG_PAUSE);
        }
    }
}
