package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.protocol.consul.Fields;
import dev.roster.server.protocol.consul.Request;
import dev.roster.server.security.Caller;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns the operator of problems that clients do not report. All are counted; logging is rate limited per kind. */
final class OperatorWarnings {
    private static final long LOG_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int MAX_LOGGED_CHARACTERS = 500;
    private static final Logger log = LoggerFactory.getLogger(OperatorWarnings.class);

    enum Kind {
        REFUSED_REGISTRATION, UNSUPPORTED_CHECK, UNKNOWN_ID, AMBIGUOUS_ID, BROKEN_DEFINITIONS, UNKNOWN_KEY
    }

    private final MeterRegistry meters;
    private final Map<Kind, Long> loggedAtNanos = new HashMap<>();

    OperatorWarnings(MeterRegistry meters) {
        this.meters = meters;
        for (Kind kind : Kind.values()) {
            var _ = counter(kind);
        }
    }

    void note(Kind kind, Caller caller, String what) {
        counter(kind).increment();
        if (isDue(kind)) {
            log(caller, what);
        }
    }

    /** Counts problems that last, and logs each of them once: when it is not among those noted before. */
    void noteLasting(Kind kind, Caller caller, Collection<String> now, Collection<String> before) {
        counter(kind).increment(now.size());
        now.stream().filter(what -> !before.contains(what)).forEach(what -> log(caller, what));
    }

    private static void log(Caller caller, String what) {
        log.warn("Consul, {} at {}: {}", caller.name(), caller.address(),
                what.substring(0, Math.min(what.length(), MAX_LOGGED_CHARACTERS)).replaceAll("\\p{Cntrl}", " "));
    }

    /** Reads the body of a request; rejects misspelt keys and notes other unknown ones. */
    Fields checked(Caller caller, Request request, KnownKeys keys) {
        Fields fields = request.json();
        List<String> unknown = keys.inRequest(fields);
        if (!unknown.isEmpty()) {
            note(Kind.UNKNOWN_KEY, caller, "unknown keys are ignored: " + unknown);
        }
        return fields;
    }

    /** Notes those checks for the agent that members cannot run. */
    void noteUnsupported(Caller caller, List<DeclaredCheck> checks) {
        for (DeclaredCheck check : checks) {
            if (check.result() instanceof DeclaredCheck.Fixed fixed) {
                note(Kind.UNSUPPORTED_CHECK, caller, check.id() + " stays critical. " + fixed.output());
            }
        }
    }

    private Counter counter(Kind kind) {
        return Counter.builder("roster.consul.troubles")
                .description("Problems of Consul clients, with examples in the log: refused_registration,"
                        + " unsupported_check, unknown_id, ambiguous_id, broken_definitions or unknown_key")
                .tag("kind", kind.name().toLowerCase(Locale.ROOT)).register(meters);
    }

    private synchronized boolean isDue(Kind kind) {
        long now = meters.config().clock().monotonicTime();
        Long last = loggedAtNanos.get(kind);
        boolean due = last == null || now - last >= LOG_PAUSE_NANOS;
        if (due) {
            loggedAtNanos.put(kind, now);
        }
        return due;
    }
}
