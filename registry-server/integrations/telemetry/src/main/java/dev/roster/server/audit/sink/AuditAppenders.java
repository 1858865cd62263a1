package dev.roster.server.audit.sink;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.roster.server.security.AuditSink;
import dev.roster.server.security.audit.AuditEntry;
import dev.roster.server.security.audit.AuditWriter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;

/** Passes this member's audit entries to all appenders. Thread-safe and non-blocking. */
public final class AuditAppenders implements AuditSink, AutoCloseable {

    /** ASCII passes through every receiver and can be truncated anywhere without splitting a character. */
    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY).enable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .changeDefaultPropertyInclusion(present -> present.withValueInclusion(JsonInclude.Include.NON_EMPTY))
            .build();

    private final AuditWriter writer;
    private final Duration pause;
    private final ThreadFactory threads;
    private final MeterRegistry meters;
    private final List<AuditAppender> outlets = new ArrayList<>();

    /**
     * Creates the sink without appenders.
     *
     * @param pause the initial retry delay for an unreachable receiver
     * @param threads creates each appender's thread
     */
    public AuditAppenders(AuditWriter writer, Duration pause, ThreadFactory threads, MeterRegistry meters) {
        this.writer = writer;
        this.pause = pause;
        this.threads = threads;
        this.meters = meters;
    }

    /** Adds a file appender. Call this only at startup. */
    public AuditAppenders add(AuditFile file) {
        return add("file", file);
    }

    /** Adds a syslog appender. Call this only at startup. */
    public AuditAppenders add(SyslogSender receiver) {
        return add("syslog", receiver);
    }

    private AuditAppenders add(String kind, Transport transport) {
        outlets.add(new AuditAppender(kind, transport, pause,
                left -> line(writer.own("audit.unsent", Map.of("entries", Long.toString(left)))), threads, meters));
        return this;
    }

    public boolean isEmpty() {
        return outlets.isEmpty();
    }

    @Override
    public void add(Deed deed) {
        AuditLine line = line(writer.entry(deed));
        outlets.forEach(outlet -> outlet.offer(line));
    }

    private static AuditLine line(AuditEntry entry) {
        return new AuditLine(entry, JSON.writeValueAsString(entry));
    }

    /** Sends the queued lines, as far as time allows, and stops. */
    @Override
    public void close() {
        outlets.forEach(AuditAppender::close);
    }
}
