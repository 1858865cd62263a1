package dev.roster.server.store.raft.disk;

import dev.roster.server.store.Command;
import dev.roster.server.store.Command.CommitParts;
import dev.roster.server.store.Command.Compact;
import dev.roster.server.store.Command.ExpireLeases;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.Command.RaiseDataVersion;
import dev.roster.server.store.Command.Restore;
import dev.roster.server.store.Command.RevokeLeases;
import dev.roster.server.store.Txn;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors free disk space, and rejects new data before a log write would fail.
 *
 * <p>Atomix 3.1.12 starts no new log segment when fewer than three would fit; a command then hangs until it times out,
 * with an unknown outcome. Lease revocation and compaction, which free space, are accepted until then. Who may use the reserve
 * of a nearly full disk is decided above the engine.
 *
 * <p>{@link #refuses}, {@link #reserveLeft} and {@link #hasRoom} are thread-safe; everything else is called by one thread.
 */
public final class DiskWatch {

    private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);

    /** The three segments that Atomix requires, and as much again for writes in flight and a small snapshot. */
    public static final long LOW_BYTES = 6L * MemberDirectory.SEGMENT_BYTES;

    /** Where the reserve ends: the three segments, and a little for writes in flight. */
    static final long FLOOR_BYTES = 3L * MemberDirectory.SEGMENT_BYTES + MemberDirectory.SEGMENT_BYTES / 4;

    /** Higher than the low threshold (hysteresis), so that the state does not flap. */
    public static final long ENOUGH_BYTES = 8L * MemberDirectory.SEGMENT_BYTES;

    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Limits handovers: the other disks may be just as full, and every leader change takes time. */
    private static final long HANDOVER_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Path directory;
    private final LongSupplier usableBytes;
    private final LongSupplier nanoTime;
    private long lookedAt;
    private boolean asked;
    private long askedAt;
    private volatile long usable = Long.MAX_VALUE;
    private volatile boolean low;

    public DiskWatch(Path directory, LongSupplier usableBytes, LongSupplier nanoTime, MeterRegistry meters) {
        this.directory = directory;
        this.usableBytes = usableBytes;
        this.nanoTime = nanoTime;
        this.lookedAt = nanoTime.getAsLong() - LOOK_NANOS;
        Gauge.builder("roster.store.disk.usable", this, watch -> watch.usable).baseUnit("bytes")
                .description("Free space on the log's disk").register(meters);
        look();
    }

    public static DiskWatch of(Path directory, MeterRegistry meters) {
        return new DiskWatch(directory, () -> usable(directory), System::nanoTime, meters);
    }

    private static long usable(Path directory) {
        try {
            return Files.getFileStore(directory).getUsableSpace();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot look at the disk of " + directory, e);
        }
    }

    /** Checks the free space, at most once a second. */
    public void look() {
        long now = nanoTime.getAsLong();
        if (now - lookedAt < LOOK_NANOS) {
            return;
        }
        lookedAt = now;
        usable = usableBytes.getAsLong();
        if (!low && usable < LOW_BYTES) {
            low = true;
            LOG.error(
                    "The disk of {} is nearly full: {} MiB are left, {} MiB are needed. Data that keeps growing is rejected",
                    directory, usable >> 20, LOW_BYTES >> 20);
        } else if (low && usable >= ENOUGH_BYTES) {
            low = false;
            LOG.info("The disk of {} has room again: {} MiB. New data is accepted", directory, usable >> 20);
        }
    }

    /** Tells whether this command would add data that there may be no room for. */
    public boolean refuses(Command command) {
        return low && switch (command) {
            case Restore _ -> true;
            case Txn _,GrantLease _,CommitParts _ -> usable < FLOOR_BYTES;
            case RevokeLeases _,ExpireLeases _,Compact _,RaiseDataVersion _ -> false;
        };
    }

    /** Returns the bytes until all new data is rejected; empty while there is room. */
    public OptionalLong reserveLeft() {
        return low ? OptionalLong.of(usable - FLOOR_BYTES) : OptionalLong.empty();
    }

    /** Measures the free space now. Thread-safe. */
    public long usableBytes() {
        return usableBytes.getAsLong();
    }

    /** Tells whether there is room for new data. */
    public boolean hasRoom() {
        return !low;
    }

    /** Returns whether to try a leadership transfer: periodically true while disk space is low. */
    public boolean asksForAnotherLeader() {
        long now = nanoTime.getAsLong();
        if (!low || (asked && now - askedAt < HANDOVER_NANOS)) {
            return false;
        }
        asked = true;
        askedAt = now;
        return true;
    }
}
