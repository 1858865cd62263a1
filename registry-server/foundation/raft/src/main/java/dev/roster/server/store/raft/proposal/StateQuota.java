package dev.roster.server.store.raft.proposal;

import dev.roster.server.store.Command;
import dev.roster.server.store.Command.CommitParts;
import dev.roster.server.store.Command.Compact;
import dev.roster.server.store.Command.ExpireLeases;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.Command.RaiseDataVersion;
import dev.roster.server.store.Command.Restore;
import dev.roster.server.store.Command.RevokeLeases;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.StoreException.InvalidCommandException;
import dev.roster.server.store.StoreException.StateFullException;
import dev.roster.server.store.Txn;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The limit that keeps the state from outgrowing the heap.
 * Values count even if they are read from a file, since those written after the last snapshot are in the heap.
 *
 * <p>This is the last guard: it rejects new data only at the end of a reserve beyond the limit. Who may use that reserve is
 * decided above the engine. Commands that add nothing are always accepted.
 *
 * <p>The size is that of the locally applied state, excluding queued commands. Thread-safe.
 */
public final class StateQuota {

    /** Largest limit: the manifest of such a state still fits into one message. */
    public static final long MAX_BYTES = 512L << 30;

    /** Least limit: a smaller one would be reached by what the server itself writes. */
    public static final long MIN_BYTES = 1L << 20;

    /** The limit of a member that is started without one. */
    public static final long DEFAULT_BYTES = 1024L << 20;

    /** Heap reserved for history (128 MiB), the server itself (50 MiB), and requests and commands in flight. */
    private static final long OTHER_BYTES = 256L << 20;

    /** The limit in a heap that is hardly larger than that. */
    private static final long LEAST_FITTING_BYTES = 16L << 20;

    /** The state may exceed the limit by (limit / this). */
    private static final long RESERVE_PART = 16;

    /** Long, because space must be freed first. */
    private static final Duration RETRY = Duration.ofSeconds(30);

    private final LongSupplier stateBytes;
    private final List<LongSupplier> copies = new CopyOnWriteArrayList<>();
    private final long configured;

    /**
     * Makes a quota.
     *
     * @param stateBytes what keys, values and leases take now
     * @param limit bytes that they may take, {@link #MIN_BYTES} to {@link #MAX_BYTES}
     */
    public StateQuota(LongSupplier stateBytes, long limit, MeterRegistry meters) {
        if (limit < MIN_BYTES || limit > MAX_BYTES) {
            throw new InvalidCommandException("limit", limit, MIN_BYTES + " to " + MAX_BYTES + " bytes");
        }
        this.stateBytes = stateBytes;
        this.configured = limit;
        Gauge.builder("roster.store.state.size", this, StateQuota::size).baseUnit("bytes")
                .description("Memory used by keys, values and leases, with their decoded copies").register(meters);
        Gauge.builder("roster.store.state.limit", this, StateQuota::limit).baseUnit("bytes")
                .description("Memory limit for keys, values and leases").register(meters);
    }

    /**
     * Returns the largest limit that fits a heap. A snapshot that comes from a leader, or a backup, is in memory beside the state
     * that it replaces, so the state may have half of what is left.
     */
    public static long fitting(long heap) {
        return Math.clamp((heap - OTHER_BYTES) / 2, LEAST_FITTING_BYTES, MAX_BYTES);
    }

    public void countCopy(LongSupplier bytes) {
        copies.add(bytes);
    }

    public long size() {
        long size = stateBytes.getAsLong();
        for (LongSupplier copy : copies) {
            size += copy.getAsLong();
        }
        return size;
    }

    public long limit() {
        return configured;
    }

    /** Returns where the reserve beyond the limit ends. */
    public long end() {
        return limit() + limit() / RESERVE_PART;
    }

    /** Tells whether this command would add data that there is no room for. */
    public boolean refuses(Command command) {
        long limit = limit();
        long size = size();
        return size >= limit && switch (command) {
            case RevokeLeases _,ExpireLeases _,Compact _,RaiseDataVersion _ -> false;
            case GrantLease _,CommitParts _,Restore _ -> size >= end();
            case Txn txn -> size >= end() && puts(txn);
        };
    }

    /** Returns the exception for a rejected command. */
    public StateFullException refusal() {
        return new StateFullException(limit(), RETRY);
    }

    private static boolean puts(Operation operation) {
        return operation instanceof Txn txn
                ? Stream.concat(txn.then().stream(), txn.otherwise().stream()).anyMatch(StateQuota::puts)
                : operation instanceof PutKey || (operation instanceof UpdateKey update && update.value() != null);
    }
}
