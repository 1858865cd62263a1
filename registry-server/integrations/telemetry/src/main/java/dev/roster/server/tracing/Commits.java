package dev.roster.server.tracing;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Buffers this member's commits that may be publications, until their spans are created. Thread-safe. */
public final class Commits {
    /** Maximum number of commits that wait; further ones are not traced. */
    private static final int MAX_WAITING = 2_000;
    /** How long a commit waits for the end of its request. */
    static final Duration PATIENCE = Duration.ofSeconds(2);

    /**
     * A completed request.
     *
     * @param traceparent the header of that name, as is {@code tracestate}
     */
    record Answered(String method, String path, int status, Instant start, Instant end, @Nullable String traceparent,
            @Nullable String tracestate) {}

    /**
     * A transaction that has succeeded.
     *
     * @param action what the audit log calls it
     * @param requestId null unless an API request caused it
     * @param request null until that request has completed
     */
    record Commit(long revision, Instant start, Instant end, @Nullable String action, @Nullable String requestId,
            @Nullable Answered request) {}

    private final InstantSource clock;
    private final List<Commit> waiting = new ArrayList<>();
    /** So that requests which have published nothing take no lock. */
    private final Set<String> awaited = ConcurrentHashMap.newKeySet();

    public Commits(InstantSource clock) {
        this.clock = clock;
    }

    Instant now() {
        return clock.instant();
    }

    synchronized void add(Commit commit) {
        if (waiting.size() < MAX_WAITING) {
            waiting.add(commit);
            Optional.ofNullable(commit.requestId()).ifPresent(awaited::add);
        }
    }

    boolean awaits(String requestId) {
        return awaited.contains(requestId);
    }

    /** Callers choose request ids and may reuse one, so the commit must also have started within the request. */
    synchronized void answered(String requestId, Answered request) {
        waiting.replaceAll(one -> one.request() == null && requestId.equals(one.requestId())
                && !one.start().isBefore(request.start())
                        ? new Commit(one.revision(), one.start(), one.end(), one.action(), requestId, request)
                        : one);
    }

    /** Removes and returns the commits that are complete or overdue, or all. */
    synchronized List<Commit> takeComplete(boolean all) {
        Instant overdue = clock.instant().minus(PATIENCE);
        Predicate<Commit> complete = one -> all || one.requestId() == null || one.request() != null
                || one.end().isBefore(overdue);
        List<Commit> taken = waiting.stream().filter(complete).toList();
        waiting.removeIf(complete);
        awaited.retainAll(waiting.stream().map(Commit::requestId).collect(Collectors.toSet()));
        return taken;
    }
}
