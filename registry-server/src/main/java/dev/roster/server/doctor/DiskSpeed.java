package dev.roster.server.doctor;

import dev.roster.server.doctor.Finding.Level;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/** Measures the latency that every write waits for: a small append and a sync. */
final class DiskSpeed {
    private static final String CHECK = "disk-speed";
    private static final String MOVE = "put roster.data-dir on a local SSD, or keep other programs off this disk.";

    private static final Duration GOOD = Duration.ofMillis(10);

    /** Must not disturb a running member: at most 400 KiB, for two seconds unless the disk is very slow. */
    private static final int BYTES = 4096;
    private static final int MAX_SYNCS = 100;
    private static final int MIN_SYNCS = 3;
    private static final Duration SPAN = Duration.ofSeconds(2);

    /** A hung disk must not block the other findings. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** If a sync takes (election timeout / this), a few in a row make a leader seem dead. */
    private static final int PART_OF_TIMEOUT = 4;

    private final LongSupplier nanoTime;

    DiskSpeed(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    Finding measure(Path directory, Duration electionTimeout) {
        FutureTask<List<Duration>> probe = new FutureTask<>(() -> sync(directory));
        Thread.ofPlatform().daemon().name("disk-speed").start(probe);
        String cure = "Look for errors of the disk in the system's log.";
        try {
            return judge(probe.get(PATIENCE.toSeconds(), TimeUnit.SECONDS), electionTimeout);
        } catch (ExecutionException e) {
            return Finding.bad(CHECK,
                    "a file in " + directory + " cannot be written and synced: " + ReportText.reason(e),
                    "that it can", cure);
        } catch (TimeoutException e) {
            return Finding.bad(CHECK, "the disk has not answered in " + ReportText.time(PATIENCE),
                    "syncs of " + ReportText.time(GOOD) + " at most", cure);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Finding.skipped(CHECK, "the measurement was interrupted", "Ask again.");
        }
    }

    private List<Duration> sync(Path directory) throws IOException {
        List<Duration> times = new ArrayList<>();
        // On Unix the name is gone as soon as the file is open, so that not even a kill leaves it behind.
        try (FileChannel file = FileChannel.open(Files.createTempFile(directory, ".roster-doctor", ".tmp"),
                StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
            Duration spent = Duration.ZERO;
            while (times.size() < MIN_SYNCS || (times.size() < MAX_SYNCS && spent.compareTo(SPAN) < 0)) {
                long began = nanoTime.getAsLong();
                file.write(ByteBuffer.allocate(BYTES));
                file.force(true);
                times.add(Duration.ofNanos(nanoTime.getAsLong() - began));
                spent = spent.plus(times.getLast());
            }
        }
        return times;
    }

    static Finding judge(List<Duration> times, Duration electionTimeout) {
        List<Duration> sorted = times.stream().sorted().toList();
        Duration median = sorted.get(sorted.size() / 2);
        String found = "a sync takes %s (median of %d), the slowest %s".formatted(ReportText.time(median),
                sorted.size(),
                ReportText.time(sorted.getLast()));
        String expected = "a median of " + ReportText.time(GOOD) + " at most";
        if (median.compareTo(GOOD) > 0) {
            return median.compareTo(electionTimeout.dividedBy(PART_OF_TIMEOUT)) > 0
                    ? Finding.bad(CHECK, found, expected, "Writes will time out, and leaders change: " + MOVE)
                    : Finding.warning(CHECK, found, expected, "Every write waits that long: " + MOVE);
        }
        return sorted.getLast().compareTo(electionTimeout) > 0
                ? Finding.warning(CHECK, found,
                        "none above the election timeout of " + ReportText.time(electionTimeout),
                        "Such a pause triggers a leader election: " + MOVE)
                : new Finding(Level.GOOD, CHECK, found, expected, "");
    }
}
