package dev.roster.server.agent;

import dev.roster.api.cluster.AgentReport;
import dev.roster.client.RosterException;
import dev.roster.client.RosterRejectedException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the agent to the servers, for their list of agents. A failure affects nothing else. Thread-safe. */
public final class StatusReporter implements AutoCloseable {
    /** How often {@link #look} is to be called. */
    public static final Duration LOOK_EVERY = Duration.ofSeconds(5);

    /** After this time, an unchanged or failed report is repeated. */
    static final Duration REPEAT_AFTER = Duration.ofSeconds(30);

    private static final Logger log = LoggerFactory.getLogger(StatusReporter.class);

    private final Status status;
    private final Consumer<AgentReport> servers;
    private final LongSupplier nanos;

    // Guarded by this.
    private @Nullable AgentReport last;
    private long lastNanos;
    private boolean failing;
    private String rejection = "";
    private boolean closed;

    /** Describes the agent as it is now. */
    @FunctionalInterface
    public interface Status {

        AgentReport report(boolean stopped);
    }

    /** @param servers sends a report, or throws {@link RosterException} */
    public StatusReporter(Status status, Consumer<AgentReport> servers, LongSupplier nanos) {
        this.status = status;
        this.servers = servers;
        this.nanos = nanos;
    }

    /** Sends a report if one is due. */
    public synchronized void look() {
        AgentReport now = status.report(false);
        boolean due = last == null || nanos.getAsLong() - lastNanos >= REPEAT_AFTER.toNanos()
                || (!failing && !now.equals(last));
        if (due && !closed) {
            send(now);
        }
    }

    private void send(AgentReport report) {
        last = report;
        lastNanos = nanos.getAsLong();
        failing = true;
        try {
            servers.accept(report);
            failing = false;
            rejection = "";
        } catch (RosterRejectedException e) {
            if (!e.is(rejection)) {
                log.info("The servers do not list this agent: {}", reason(e));
            }
            rejection = e.problem().code();
        } catch (RosterException e) {
            // The health endpoint already reports unreachable servers.
            log.debug("Could not report to the servers", e);
        }
    }

    private static String reason(RosterRejectedException rejected) {
        return switch (rejected.problem().status()) {
            case 401, 403 -> "that needs a valid token with any role in roster.agent.token-file";
            default -> String.valueOf(rejected.getMessage());
        };
    }

    /** Reports the shutdown, unless the last report has failed: a stop must not wait for unreachable servers. */
    @Override
    public synchronized void close() {
        if (last != null && !failing && !closed) {
            send(status.report(true));
        }
        closed = true;
    }
}
