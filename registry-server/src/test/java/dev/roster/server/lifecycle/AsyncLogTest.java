package dev.roster.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.AppenderBase;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AsyncLogTest {

    private final LoggerContext logback = new LoggerContext();
    private final Logger log = logback.getLogger("test");
    private final Queue<String> written = new ConcurrentLinkedQueue<>();
    private volatile CompletableFuture<String> reader = CompletableFuture.completedFuture("reads");
    private AsyncLog.Queue queue;

    @BeforeEach
    void install() {
        logback.setMDCAdapter(new LogbackMDCAdapter());
        AppenderBase<ILoggingEvent> output = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent line) {
                var _ = reader.join();
                written.add(line.getFormattedMessage());
            }
        };
        output.start();
        logback.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(output);
        queue = AsyncLog.install(logback).getFirst();
    }

    @AfterEach
    void stop() {
        reader.complete("reads");
        logback.stop();
    }

    @Test
    void writesAtOnceDuringTheStart() {
        log.info("starting");

        assertThat(written).containsExactly("starting");
    }

    @Test
    void dropsAndCountsLinesWhileNobodyReadsAndKeepsRoomForWarnings() {
        queue.begin();
        reader = new CompletableFuture<>();
        int lines = 3 * AsyncLog.QUEUED_LINES;

        for (int i = 0; i < lines; i++) {
            log.info("line {}", i);
        }
        log.warn("important");

        long dropped = queue.dropped();
        assertThat(dropped).isPositive();
        reader.complete("reads");
        await().until(() -> written.contains("important"));
        assertThat(written).hasSize((int) (lines - dropped + 1));
        log.info("later");
        await().until(() -> written.contains("later"));
        assertThat(written)
                .contains("Dropped " + dropped + " lines of the log, because its output was blocked or too slow");
    }

    @Test
    void stopsAlthoughNobodyReads() {
        queue.begin();
        reader = new CompletableFuture<>();
        log.error("last words");

        queue.stop();

        assertThat(queue.isStarted()).isFalse();
    }
}
