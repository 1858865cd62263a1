package dev.roster.server.rollout.analysis;

import dev.roster.api.canary.CallSummary;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The latest requests of a service as one side reports them, and since when too many of them fail. Not thread-safe. */
final class ErrorWindow {
    /** Limit (Canaries): Percentage of failed requests from which a service needs attention, until it is below half of that. */
    static final int FAILING_PERCENT = 10;

    private static final int MIN_ERRORS = 5;

    /** Longer than the time between two reports of an instance. With few requests, the window reaches further back. */
    private static final long LENGTH = Duration.ofSeconds(15).toMillis();
    private static final int MIN_CALLS = 20;
    private static final long LONGEST = Duration.ofMinutes(5).toMillis();
    private static final long BUCKET = Duration.ofSeconds(2).toMillis();

    /** Failures are reported every second. An outage is over after such a pause, if its successes are this unlikely to be chance. */
    private static final long PAUSE = Duration.ofSeconds(4).toMillis();
    private static final double CHANCE = 0.001;

    private record Bucket(long at, long calls, long errors, long unanswered) {}

    private final Deque<Bucket> buckets = new ArrayDeque<>(1);
    private @Nullable Onset onset;
    private @Nullable Double before;
    private Instant streakSince = Instant.EPOCH;
    private long onsetReceived;
    private boolean failing;
    private long recovered;
    private long lastReport;
    private long lastError;

    /** @param first not null if these counts include a report with many failures */
    void add(long now, CallCounts counts, @Nullable Onset first) {
        if (counts.isEmpty()) {
            return;
        }
        expire(now);
        if (first != null && isOver(now)) {
            buckets.removeIf(one -> one.at <= lastError);
            recovered = failing ? now : recovered;
            failing = false;
            onset = null;
        }
        boolean begins = first != null && (onset == null || isMuchWorse(now, counts) || followsRecovery(first));
        if (first != null && begins) {
            before = percentBefore(now, first);
            streakSince = onset == null ? first.at() : streakSince;
            onset = first;
            onsetReceived = now;
        }
        Bucket open = !begins && !buckets.isEmpty() && now - buckets.getLast().at < BUCKET
                ? buckets.removeLast()
                : new Bucket(now, 0, 0, 0);
        buckets.add(new Bucket(open.at, open.calls + counts.calls(), open.errors + counts.errors(),
                open.unanswered + counts.unanswered()));
        while (now - buckets.getFirst().at > LENGTH && sum(buckets.getFirst().at + 1).calls() >= MIN_CALLS) {
            buckets.removeFirst();
        }
        CallSummary all = sum(Long.MIN_VALUE);
        double share = 100.0 * all.errors() / Math.max(1, all.calls());
        if (failing ? share < FAILING_PERCENT / 2.0 : share < FAILING_PERCENT && now - onsetReceived > LENGTH) {
            recovered = failing ? now : recovered;
            onset = null;
        }
        failing = onset != null
                && (failing || (all.errors() >= MIN_ERRORS && share >= FAILING_PERCENT));
        lastReport = now;
        lastError = counts.errors() + counts.timeouts() > 0 ? now : lastError;
    }

    /** The first errors of an outage may come in a report that is mostly good, shortly before the one that starts it. */
    private @Nullable Double percentBefore(long now, Onset next) {
        if (onset != null && now - onsetReceived < LENGTH && next.versions() == onset.versions()) {
            return before;
        }
        Double earlier = percent(sum(Long.MIN_VALUE, now - 2 * BUCKET));
        return earlier != null ? earlier : percent(sum(Long.MIN_VALUE));
    }

    /** The window keeps the errors of an outage for a while, which must not lend its onset to the next one. */
    private boolean isOver(long now) {
        CallSummary during = sum(onsetReceived, lastError + 1);
        double share = Math.clamp((double) during.errors() / Math.max(1, during.calls()), 0.1, 0.9);
        return onset != null && now - lastError > PAUSE
                && Math.pow(1 - share, (double) sum(lastError + 1).calls()) < CHANCE;
    }

    /** Reports of a few requests vary widely, so a new outage must exceed the failures so far beyond chance. */
    private boolean isMuchWorse(long now, CallCounts counts) {
        CallSummary since = sum(onsetReceived);
        double expected = (double) counts.calls() * since.errors() / Math.max(1, since.calls());
        return since.calls() > 0 && now - onsetReceived > 2 * BUCKET
                && counts.errors() > 2 * expected + 3 * Math.sqrt(expected) + 1;
    }

    /** A bad change soon after an undo is an outage of its own, though the window still has the errors of the last one. */
    private boolean followsRecovery(Onset next) {
        return onset != null && next.untried() && next.versions() != onset.versions()
                && buckets.getLast().errors == 0
                && buckets.getLast().calls > 0;
    }

    boolean hasRecoveredSince(long time) {
        return recovered > time;
    }

    private void expire(long now) {
        // A clock that was set back leaves buckets of the future.
        buckets.removeIf(one -> Math.abs(now - one.at) > LONGEST);
        if (buckets.isEmpty()) {
            onset = null;
            failing = false;
        }
    }

    private CallSummary sum(long from) {
        return sum(from, Long.MAX_VALUE);
    }

    private CallSummary sum(long from, long until) {
        long calls = 0;
        long errors = 0;
        long unanswered = 0;
        for (Bucket one : buckets) {
            if (one.at >= from && one.at < until) {
                calls += one.calls;
                errors += one.errors;
                unanswered += one.unanswered;
            }
        }
        return CallCounts.withHangs(new CallSummary(calls, errors, 0), unanswered);
    }

    private static @Nullable Double percent(CallSummary sum) {
        return sum.calls() == 0 ? null : Math.round(1000.0 * sum.errors() / sum.calls()) / 10.0;
    }

    /** Returns the error rate; empty without requests. The first failing report may include good times, and is left out. */
    Optional<ErrorRate> rate(long now) {
        expire(now);
        long from = !failing ? Long.MIN_VALUE : onsetReceived + (sum(onsetReceived + 1).errors() >= MIN_ERRORS ? 1 : 0);

        return Optional.ofNullable(percent(sum(from)))
                .map(percent -> new ErrorRate(percent, sum(Long.MIN_VALUE).errors(), failing,
                        onset == null ? null : onset.at(), streakSince, before, Instant.ofEpochMilli(lastReport),
                        Instant.ofEpochMilli(lastError)));
    }

    void write(ValueWriter writer) {
        Onset.write(writer, failing ? onset : null);
        writer.number(before == null ? 0 : Math.round(before * 10) + 1);
    }

    /** Takes over an earlier onset, which this member has missed. */
    void merge(ValueReader reader, long now) {
        Onset other = Onset.read(reader);
        long tenths = reader.number("before");
        if (other != null && (onset == null || (other.at().isBefore(onset.at()) && !onset.replaces(other)))) {
            onset = other;
            streakSince = other.at();
            before = tenths == 0 ? null : (tenths - 1) / 10.0;
            failing = true;
            buckets.add(new Bucket(now, 0, 0, 0));
        }
    }
}
