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

/** Gives what is done on this member to whoever is to have it at once. May be used by any thread; nobody waits. */
public final class AuditAppenders implements AuditSink, AutoCloseable {

    /** ASCII goes through every receiver, and an entry can be cut anywhere without half a character. */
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
     * Makes it, without any outlet.
     *
     * @param pause how long to wait before a receiver that does not answer is tried again; longer each time
     * @param threads gives each outlet its thread
     */
    public AuditAppenders(AuditWriter writer, Duration pause, ThreadFactory threads, MeterRegistry meters) {
        this.writer = writer;
        this.pause = pause;
        this.threads = threads;
        this.meters = meters;
    }

    /** Writes to a file from now on. For the start. */
    public AuditAppenders add(AuditFile file) {
        return add("file", file);
    }

    /** Sends to a receiver from now on. For the start. */
    public AuditAppenders add(SyslogSender receiver) {
        return add("syslog", receiver);
    }

    private AuditAppenders add(String kind, Transport transport) {
        outlets.add(new AuditAppender(kind, transport, pause,
                left -> line(writer.own("audit.unsent", Map.of("entries", Long.toString(left)))), threads, meters));
        return this;
    }

    /** Tells whether nobody is to be told anything. */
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

    /** Sends what waits, as far as that is done at once, and ends. */
    @Override
    public void close() {
        outlets.forEach(AuditAppender::close);
    }
}
