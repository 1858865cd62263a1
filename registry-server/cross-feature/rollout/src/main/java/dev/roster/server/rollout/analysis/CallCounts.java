package dev.roster.server.rollout.analysis;

import dev.roster.api.canary.CallSummary;
import dev.roster.routing.LatencyBuckets;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Completed calls by latency bucket, and how many calls failed in which way. Immutable. */
public final class CallCounts {
    public static final CallCounts NONE = new CallCounts(0, 0, 0, new long[0]);

    /** The share of calls above the 95th percentile. */
    static final double TAIL = 0.05;

    private static final int MAX_COUNT = 10_000_000;
    private static final int OVERDUE_MILLIS = 5000;
    private static final int MIN_HANGING = 20;

    private final long errors;
    private final long clientErrors;
    private final long timeouts;
    private final long[] latencies;

    private CallCounts(long errors, long clientErrors, long timeouts, long[] latencies) {
        this.errors = errors;
        this.clientErrors = clientErrors;
        this.timeouts = timeouts;
        this.latencies = latencies;
    }

    /**
     * Validates the counts of a report.
     *
     * @param prefix of the field names in errors
     */
    public static CallCounts of(String prefix, int errors, int clientErrors, int timeouts,
            @Nullable List<Integer> latencies) {
        if (latencies == null || latencies.size() > LatencyBuckets.COUNT) {
            throw new InvalidArgumentException(prefix + "latencies",
                    latencies == null ? null : latencies.size() + " buckets",
                    "a list of at most " + LatencyBuckets.COUNT + " counts");
        }
        latencies.forEach(count -> InvalidArgumentException.checkRange(prefix + "latencies", count, 0, MAX_COUNT));
        CallCounts counts = new CallCounts(errors, clientErrors, timeouts,
                latencies.stream().mapToLong(Integer::longValue).toArray());
        int calls = Math.toIntExact(counts.calls());
        InvalidArgumentException.checkRange(prefix + "errors", errors, 0, calls);
        InvalidArgumentException.checkRange(prefix + "clientErrors", clientErrors, 0, calls - errors);
        InvalidArgumentException.checkRange(prefix + "timeouts", timeouts, 0, MAX_COUNT);
        return counts;
    }

    /** Returns calls that have all failed at once. */
    public static CallCounts failed(int calls) {
        return new CallCounts(calls, 0, 0, new long[]{calls});
    }

    public long calls() {
        return slowerThan(-1);
    }

    public long errors() {
        return errors;
    }

    public long clientErrors() {
        return clientErrors;
    }

    /** Returns how many calls were cancelled or overdue. An overdue one is also among the calls once it completes. */
    long timeouts() {
        return timeouts;
    }

    /** Returns the timeouts without the overdue calls that have completed; negative if those were counted earlier. */
    long unanswered() {
        return timeouts - slowerThan(LatencyBuckets.of(OVERDUE_MILLIS) - 1);
    }

    /** Counts unanswered calls as failed, unless they are so few that they may be long jobs. */
    static CallSummary withHangs(CallSummary completed, long unanswered) {
        long hanging = unanswered < MIN_HANGING ? 0 : unanswered;
        return new CallSummary(completed.calls() + hanging, completed.errors() + hanging, completed.p95Millis());
    }

    boolean isEmpty() {
        return calls() + timeouts == 0;
    }

    long slowerThan(int bucket) {
        long sum = 0;
        for (int i = bucket + 1; i < latencies.length; i++) {
            sum += latencies[i];
        }
        return sum;
    }

    /** Estimates how many calls took longer, as if those of a bucket were spread evenly over it. */
    long estimateSlowerThan(double millis) {
        int bucket = LatencyBuckets.of(millis);
        double above = Math.clamp(2 * Math.log(LatencyBuckets.upperMillis(bucket) / millis) / Math.log(2), 0, 1);
        return slowerThan(bucket) + Math.round(above * (slowerThan(bucket - 1) - slowerThan(bucket)));
    }

    public CallCounts plus(CallCounts other) {
        return sum(List.of(this, other));
    }

    static CallCounts sum(List<CallCounts> all) {
        long[] sum = new long[0];
        long errors = 0;
        long clientErrors = 0;
        long timeouts = 0;
        for (CallCounts one : all) {
            if (sum.length < one.latencies.length) {
                sum = Arrays.copyOf(sum, one.latencies.length);
            }
            for (int i = 0; i < one.latencies.length; i++) {
                sum[i] += one.latencies[i];
            }
            errors += one.errors;
            clientErrors += one.clientErrors;
            timeouts += one.timeouts;
        }
        return new CallCounts(errors, clientErrors, timeouts, sum);
    }

    /** Returns the same calls in a single bucket, which needs less memory. */
    public CallCounts withoutLatencies() {
        return new CallCounts(errors, clientErrors, timeouts, new long[]{calls()});
    }

    public CallSummary summary() {
        long calls = calls();
        int bucket = 0;
        while (slowerThan(bucket) > calls * TAIL) {
            bucket++;
        }
        return new CallSummary(calls, errors, calls == 0 ? 0 : Math.ceil(LatencyBuckets.upperMillis(bucket) * 10) / 10);
    }

    long memoryBytes() {
        return 56 + 8L * latencies.length;
    }

    /** Writes the short form, which has only errors and latencies. */
    public void write(ValueWriter writer) {
        writer.number(errors).count(latencies.length);
        Arrays.stream(latencies).forEach(writer::number);
    }

    public void writeAll(ValueWriter writer) {
        write(writer);
        writer.number(clientErrors).number(timeouts);
    }

    public static CallCounts read(ValueReader reader) {
        long errors = reader.number("errors");
        long[] latencies = new long[reader.count("latencies")];
        Arrays.setAll(latencies, _ -> reader.number("calls"));
        return new CallCounts(errors, 0, 0, latencies);
    }

    public static CallCounts readAll(ValueReader reader) {
        CallCounts counts = read(reader);
        return new CallCounts(counts.errors, reader.number("clientErrors"), reader.number("timeouts"),
                counts.latencies);
    }
}
