package dev.roster.server.agent.relay;

import dev.roster.api.watch.WatchChange;
import dev.roster.api.watch.WatchSnapshot;
import dev.roster.server.agent.Wire;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/**
 * Parses events from the chunks of a relayed stream. Servers write an event's data on one line, after its name. After
 * an unreadable event it stops parsing, and the stream is still relayed. Not thread-safe.
 */
final class EventReader implements AutoCloseable {
    private static final int MAX_LINE_BYTES = 32 << 20;
    private static final Logger log = LoggerFactory.getLogger(EventReader.class);

    private final Buffer line;
    private final Consumer<WatchSnapshot> snapshots;
    private final Consumer<WatchChange> changes;
    private String type = "";
    private boolean failed;
    private boolean hasSnapshot;
    private boolean betweenEvents;

    EventReader(Semaphore room, Consumer<WatchSnapshot> snapshots, Consumer<WatchChange> changes) {
        this.line = new Buffer(room, MAX_LINE_BYTES);
        this.snapshots = snapshots;
        this.changes = changes;
    }

    boolean awaitsSnapshot() {
        return !hasSnapshot && !failed;
    }

    /** Returns whether a change or progress event has just ended. The initial log levels precede all of those. */
    boolean isAfterRevision() {
        return !failed && betweenEvents && (type.equals("change") || type.equals("progress"));
    }

    void read(byte[] piece, int length) {
        int start = 0;
        while (start < length && !failed) {
            betweenEvents = false;
            int end = start;
            while (end < length && piece[end] != '\n') {
                end++;
            }
            if (!line.add(piece, start, end - start)) {
                fail("an event is too large for the memory that is free");
            } else if (end < length) {
                take(new String(line.toArray(), StandardCharsets.UTF_8));
                line.clear();
            }
            start = end + 1;
        }
    }

    private void take(String text) {
        betweenEvents = text.isEmpty();
        if (text.startsWith("event:")) {
            type = text.substring("event:".length()).strip();
        } else if (text.startsWith("data:")) {
            String data = text.substring("data:".length());
            try {
                if (type.equals("snapshot")) {
                    snapshots.accept(Wire.JSON.readValue(data, WatchSnapshot.class));
                    hasSnapshot = true;
                } else if (type.equals("change") || type.equals("progress")) {
                    changes.accept(Wire.JSON.readValue(data, WatchChange.class));
                }
            } catch (JacksonException e) {
                // Without its message, which may quote a secret.
                fail("an event cannot be read; the servers may be newer than the agent");
            }
        }
    }

    private void fail(String why) {
        log.warn("A stream no longer keeps the cache current: {}", why);
        failed = true;
        line.clear();
    }

    @Override
    public void close() {
        line.close();
    }
}
