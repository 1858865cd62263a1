package dev.roster.server.store.raft.proposal;

import dev.roster.server.store.Command;
import dev.roster.server.store.CommandResult;
import dev.roster.server.store.StoreException.InvalidCommandException;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import dev.roster.server.store.StoreException.StoreOverloadedException;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.codec.BatchMachine.Batch;
import dev.roster.server.store.codec.CommandCodec;
import dev.roster.server.store.raft.LogMetrics;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Batches commands, keeps at most two batches in flight, resends them until they are in the log, and reports the
 * outcomes to the callers.
 *
 * <p>A batch carries this proposer's id and a sequence number. The state machine keeps the outcomes of batches that may
 * still be resent, so a batch that reaches the log twice is applied once (client sessions, Raft dissertation §6.3). A
 * command completes when the <em>local</em> replica has applied its batch: it is then durable on a majority, and the
 * caller reads its own write here. The link's result for a batch matters only if it is a failure.
 *
 * <p>On timeout, unsent commands fail as not applied, and sent ones with an unknown outcome, since they may still be
 * applied. Thread-safe; {@link OutcomeDelivery} says on which threads futures complete.
 */
public final class Proposer implements AutoCloseable {

    /** Commands in one log entry: enough to share one sync among a thousand callers. */
    static final int MAX_BATCH_COMMANDS = 1024;

    /** Bytes in one log entry, unless a single command is larger: keeps replication and replay in small steps. */
    static final int MAX_BATCH_BYTES = 300 * 1024;

    /** One batch in transit while the previous one is synced. More would only make batches smaller. */
    static final int MAX_IN_FLIGHT = 2;

    /** Queue limit: a few tenths of a second of work. A longer queue would only add latency. */
    static final int MAX_QUEUED_COMMANDS = 16 * 1024;

    /** Queue limit in bytes. */
    static final long MAX_QUEUED_BYTES = 64L * 1024 * 1024;

    /** Largest command, well below the largest log entry ({@code RaftNode.MAX_ENTRY_BYTES}). */
    static final int MAX_COMMAND_BYTES = 2_300_000;

    /** Time for a batch before its session is presumed dead: longer than a slow sync, shorter than callers wait. */
    static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(2);

    /** The timeout doubles up to this while attempts time out: a new session and a resend only add to an overload. */
    public static final Duration MAX_ATTEMPT_TIMEOUT = Duration.ofSeconds(8);

    static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final long clientId;
    private final LogLink link;
    private final int maxInFlight;
    private final long commandTimeoutNanos;
    private final LongSupplier nanoTime;
    private final Executor completions;
    private final LogMetrics metrics;
    private final OutcomeDelivery delivery;

    private final ReentrantLock lock = new ReentrantLock();
    private final ArrayDeque<PendingCommand> queue = new ArrayDeque<>();
    private final TreeMap<Long, Flight> flights = new TreeMap<>();
    private final BatchLinger linger;
    private boolean lingerTimerSet;
    private long queuedBytes;
    private long nextSequence = 1;
    private LogLink.@Nullable Session session;
    private long attemptTimeoutNanos = ATTEMPT_TIMEOUT.toNanos();

    /** Send time of the first batch abandoned in this session; null if a batch was applied since. */
    private @Nullable Long abandonedSentAt;

    /** Counts the attempts to open a session. */
    private int attempt;

    /** Sessions of earlier attempts may lead to a former leader. */
    private int firstUsableAttempt;
    private boolean opening;
    private long openingSince;
    private boolean closed;

    /**
     * Creates a proposer that sends nothing until {@link #connect}.
     *
     * @param clientId random, different for each start of each member
     * @param standalone such a member has no network time to overlap with syncs, and no messages to save by lingering
     * @param nanoTime a monotonic clock
     * @param completions runs the callers' continuations; must not be the apply thread
     */
    public Proposer(long clientId, LogLink link, boolean standalone, Duration commandTimeout, LongSupplier nanoTime,
            Executor completions,
            LogMetrics metrics) {
        this.clientId = clientId;
        this.link = link;
        this.maxInFlight = standalone ? 1 : MAX_IN_FLIGHT;
        this.linger = new BatchLinger(standalone ? Duration.ZERO : BatchLinger.MAX);
        this.commandTimeoutNanos = commandTimeout.toNanos();
        this.nanoTime = nanoTime;
        this.completions = completions;
        this.metrics = metrics;
        this.delivery = new OutcomeDelivery(completions, nanoTime, metrics);
    }

    /** Proposes a command. */
    public CompletableFuture<CommandResult> propose(Command command) {
        return propose(command, true);
    }

    /** Queues a command for the next batch, which is sent at the next tick at the latest. */
    public CompletableFuture<CommandResult> proposeWithNext(Command command) {
        return propose(command, false);
    }

    private CompletableFuture<CommandResult> propose(Command command, boolean sendNow) {
        int weight = CommandWeight.of(command);
        if (weight > MAX_COMMAND_BYTES) {
            throw new InvalidCommandException("command", weight + " bytes", "at most " + MAX_COMMAND_BYTES + " bytes");
        }
        PendingCommand pending = new PendingCommand(command, weight, nanoTime.getAsLong(), delivery.executorOfCaller());
        enqueue(pending, sendNow);
        return pending.result;
    }

    /** Completes once this replica has applied an entry that was proposed after this call. */
    public CompletableFuture<Void> barrier() {
        PendingCommand pending = new PendingCommand(null, 0, nanoTime.getAsLong(), completions);
        enqueue(pending, true);
        return pending.barrier;
    }

    /** Returns whether a command is queued or in flight. */
    public boolean hasCommands() {
        lock.lock();
        try {
            return queuedBytes > 0 || flights.values().stream().flatMap(flight -> flight.commands.stream())
                    .anyMatch(pending -> pending.command != null);
        } finally {
            lock.unlock();
        }
    }

    private void enqueue(PendingCommand pending, boolean sendNow) {
        lock.lock();
        try {
            if (closed) {
                pending.fail(new StoreUnavailableException(RETRY_AFTER));
            } else if (queue.size() >= MAX_QUEUED_COMMANDS || queuedBytes + pending.weight > MAX_QUEUED_BYTES) {
                pending.fail(new StoreOverloadedException(RETRY_AFTER));
            } else {
                queue.add(pending);
                linger.arrived();
                queuedBytes += pending.weight;
                if (sendNow) {
                    sendQueued();
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /** Opens a session, in place of the present one if there is one: at the start, and when the leader has changed. */
    public void connect() {
        lock.lock();
        try {
            if (!closed) {
                open();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Opens a new session if anything waits for one; to be called when the leader has changed. */
    public void leaderChanged() {
        lock.lock();
        try {
            attemptTimeoutNanos = ATTEMPT_TIMEOUT.toNanos();
            firstUsableAttempt = attempt + 1;
            if (!closed && (session == null || !flights.isEmpty() || !queue.isEmpty() || abandonedSentAt != null)) {
                open();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Called when the local replica has applied a batch, and again for a duplicate of it. */
    public void applied(Batch batch, byte[] outcomes) {
        if (batch.clientId() != clientId) {
            return;
        }
        Flight flight;
        lock.lock();
        try {
            flight = flights.remove(batch.sequence());
            if (flight != null) {
                linger.applied(flight.commands.size(), flight.sentAt, nanoTime.getAsLong());
            }
            abandonedSentAt = null;
            // Counted from the first send: a resent batch may have been applied by its first copy.
            if (flight != null && nanoTime.getAsLong() - flight.firstSentAt <= ATTEMPT_TIMEOUT.toNanos()) {
                attemptTimeoutNanos = ATTEMPT_TIMEOUT.toNanos();
            }
            sendQueued();
        } finally {
            lock.unlock();
        }
        if (flight != null) {
            delivery.deliver(flight.commands, outcomes);
        }
    }

    /** Fails overdue commands and replaces a session that seems dead. Call about ten times a second. */
    public void tick() {
        List<Runnable> failures = new ArrayList<>();
        lock.lock();
        try {
            long now = nanoTime.getAsLong();
            failOverdue(now, failures);
            if (!closed && hasTimedOut(now)) {
                attemptTimeoutNanos = Math.min(2 * attemptTimeoutNanos, MAX_ATTEMPT_TIMEOUT.toNanos());
                open();
            } else if (!closed && session == null && !opening) {
                open();
            }
            sendQueued();
        } finally {
            lock.unlock();
        }
        failures.forEach(completions::execute);
    }

    private boolean hasTimedOut(long now) {
        if (session == null) {
            return opening && now - openingSince > attemptTimeoutNanos;
        }
        // Commands may be overdue before the attempt is, and a dead session must be replaced all the same.
        return (abandonedSentAt != null && now - abandonedSentAt > attemptTimeoutNanos)
                || (!flights.isEmpty()
                        && flights.values().stream().anyMatch(flight -> now - flight.sentAt > attemptTimeoutNanos));
    }

    private void failOverdue(long now, List<Runnable> failures) {
        while (!queue.isEmpty() && now - queue.getFirst().since > commandTimeoutNanos) {
            PendingCommand pending = queue.removeFirst();
            queuedBytes -= pending.weight;
            failures.add(() -> pending.fail(new StoreUnavailableException(RETRY_AFTER)));
        }
        for (Iterator<Flight> iterator = flights.values().iterator(); iterator.hasNext();) {
            Flight flight = iterator.next();
            while (flight.overdue < flight.commands.size()
                    && now - flight.commands.get(flight.overdue).since > commandTimeoutNanos) {
                PendingCommand pending = flight.commands.get(flight.overdue++);
                failures.add(() -> pending.fail(new OutcomeUnknownException(
                        "no outcome within " + Duration.ofNanos(commandTimeoutNanos))));
            }
            if (flight.overdue == flight.commands.size()) {
                iterator.remove();
                if (abandonedSentAt == null) {
                    abandonedSentAt = flight.sentAt;
                }
            }
        }
    }

    private void sendQueued() {
        while (session != null && flights.size() < maxInFlight && !queue.isEmpty() && link.hasLeader() && !lingers()) {
            List<PendingCommand> commands = new ArrayList<>();
            long bytes = 0;
            while (!queue.isEmpty() && commands.size() < MAX_BATCH_COMMANDS
                    && (commands.isEmpty() || bytes + queue.getFirst().weight <= MAX_BATCH_BYTES)) {
                PendingCommand pending = queue.removeFirst();
                commands.add(pending);
                bytes += pending.weight;
            }
            queuedBytes -= bytes;
            Flight flight = newFlight(commands);
            flights.put(flight.sequence, flight);
            send(flight, session);
        }
        metrics.recordQueued(queue.size());
    }

    /** Returns whether the queued commands wait for more, and ensures that they are sent afterwards. */
    private boolean lingers() {
        long nanos = queuedBytes < MAX_BATCH_BYTES ? linger.remaining(queue.size(), nanoTime.getAsLong()) : 0;
        if (nanos > 0 && !lingerTimerSet) {
            lingerTimerSet = true;
            link.schedule(Duration.ofMillis(Math.ceilDiv(nanos, 1_000_000)), this::endLinger);
        }
        return nanos > 0;
    }

    private void endLinger() {
        lock.lock();
        try {
            lingerTimerSet = false;
            sendQueued();
        } finally {
            lock.unlock();
        }
    }

    private Flight newFlight(List<PendingCommand> commands) {
        long sequence = nextSequence++;
        long oldest = flights.isEmpty() ? sequence : flights.firstKey();
        List<Command> proposed = new ArrayList<>(commands.size());
        for (PendingCommand pending : commands) {
            if (pending.command != null) {
                proposed.add(pending.command);
            }
        }
        byte[] bytes = CommandCodec.encodeBatch(new Batch(clientId, sequence, oldest, proposed));
        metrics.recordBatch(proposed.size(), bytes.length);
        return new Flight(sequence, bytes, commands, nanoTime.getAsLong());
    }

    private void send(Flight flight, LogLink.Session to) {
        flight.sentAt = nanoTime.getAsLong();
        var _ = to.send(flight.bytes).whenComplete((done, error) -> {
            if (error != null) {
                sessionFailed(to);
            }
        });
    }

    private void sessionFailed(LogLink.Session failed) {
        lock.lock();
        try {
            if (!closed && failed.equals(session)) {
                open();
            }
        } finally {
            lock.unlock();
        }
    }

    private void open() {
        if (session != null) {
            session.close();
            session = null;
        }
        int opened = ++attempt;
        opening = true;
        openingSince = nanoTime.getAsLong();
        var _ = link.open().whenComplete((newSession, error) -> {
            if (error == null) {
                opened(opened, newSession);
            } else {
                openFailed(opened);
            }
        });
    }

    private void opened(int opened, LogLink.Session newSession) {
        lock.lock();
        try {
            // The first session to open is used, even if its attempt has timed out: the next one would be as slow.
            if (closed || session != null || opened < firstUsableAttempt) {
                newSession.close();
                return;
            }
            opening = false;
            session = newSession;
            abandonedSentAt = null;
            flights.values().forEach(flight -> send(flight, newSession));
            sendQueued();
        } finally {
            lock.unlock();
        }
    }

    private void openFailed(int failed) {
        lock.lock();
        try {
            if (failed == attempt) {
                // The next tick, or a new leader, tries again.
                opening = false;
            }
        } finally {
            lock.unlock();
        }
    }

    /** Fails queued commands as not applied, and commands in flight with an unknown outcome. */
    @Override
    public void close() {
        List<PendingCommand> unsent;
        List<Flight> sent;
        lock.lock();
        try {
            closed = true;
            unsent = List.copyOf(queue);
            queue.clear();
            sent = List.copyOf(flights.values());
            flights.clear();
            if (session != null) {
                session.close();
                session = null;
            }
        } finally {
            lock.unlock();
        }
        unsent.forEach(pending -> pending.fail(new StoreUnavailableException(RETRY_AFTER)));
        sent.forEach(flight -> flight.commands.forEach(
                pending -> pending
                        .fail(new OutcomeUnknownException("this member stopped before the outcome was known"))));
    }

    /** A batch that was sent and has not been applied here yet. */
    private static final class Flight {

        final long sequence;
        final byte[] bytes;
        final List<PendingCommand> commands;
        final long firstSentAt;
        long sentAt;
        /** How many commands have timed out. They are the first, since commands are in arrival order. */
        int overdue;

        Flight(long sequence, byte[] bytes, List<PendingCommand> commands, long firstSentAt) {
            this.firstSentAt = firstSentAt;
            this.sequence = sequence;
            this.bytes = bytes;
            this.commands = commands;
        }
    }

    /** Carries batches to the log on the current leader. */
    public interface LogLink {

        /** Opens a session with the leader; fails or never completes when there is none. */
        CompletableFuture<Session> open();

        /** Runs a short task after a whole number of milliseconds. */
        void schedule(Duration delay, Runnable task);

        /** Without a leader commands stay queued, so that they fail as not applied instead of with an unknown outcome. */
        default boolean hasLeader() {
            return true;
        }

        /** A session: batches sent by it are appended in the order in which they were sent. */
        interface Session {

            /** Sends a batch. The future need not complete; after a failure the batch may or may not be in the log. */
            CompletableFuture<Void> send(byte[] batch);

            /** Ends the session; what was sent may still be appended. */
            void close();
        }
    }
}
