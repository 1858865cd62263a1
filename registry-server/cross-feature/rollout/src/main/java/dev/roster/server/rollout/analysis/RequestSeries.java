package dev.roster.server.rollout.analysis;

import dev.roster.api.canary.CallSummary;
import dev.roster.api.overview.RequestChart;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The requests of one service in a ring of time slots. Instances and callers may count the same request, so a slot has the
 * counts of the side that saw more. Not thread-safe.
 */
final class RequestSeries {
    private final long millis;
    private final int[] calls;
    private final int[] errors;
    private final float[] p95;
    private long last;
    private CallCounts served = CallCounts.NONE;
    private CallCounts called = CallCounts.NONE;

    /** What other members had counted in the last slot before this one took part. */
    private long missedCalls;
    private long missedErrors;

    RequestSeries(Duration resolution, int slots) {
        this.millis = resolution.toMillis();
        this.calls = new int[slots];
        this.errors = new int[slots];
        this.p95 = new float[slots];
    }

    void add(long now, CallCounts moreServed, CallCounts moreCalled) {
        advance(now);
        served = served.plus(moreServed);
        called = called.plus(moreCalled);
        for (CallSummary side : List.of(called.summary(),
                CallCounts.withHangs(served.summary(), served.unanswered()))) {
            raise(last, new CallSummary(side.calls() + missedCalls, side.errors() + missedErrors, side.p95Millis()));
        }
    }

    private void advance(long now) {
        long slot = now / millis;
        if (slot > last) {
            for (long old = Math.max(last, slot - calls.length) + 1; old <= slot; old++) {
                calls[index(old)] = 0;
                errors[index(old)] = 0;
            }
            last = slot;
            missedCalls = 0;
            missedErrors = 0;
            served = CallCounts.NONE;
            called = CallCounts.NONE;
        }
    }

    private void raise(long slot, CallSummary summary) {
        int index = index(slot);
        if (slot > last || slot <= last - calls.length) {
            return;
        }
        // Only callers see connections that fail.
        errors[index] = Math.clamp(summary.errors(), errors[index], Integer.MAX_VALUE);
        if (summary.calls() >= calls[index]) {
            calls[index] = Math.clamp(summary.calls(), 0, Integer.MAX_VALUE);
            p95[index] = (float) summary.p95Millis();
        }
    }

    private int index(long slot) {
        return Math.floorMod(slot, calls.length);
    }

    private CallSummary at(long slot) {
        int index = index(slot);
        return calls[index] == 0
                ? new CallSummary(0, 0, 0)
                : new CallSummary(calls[index], errors[index], Math.round(p95[index] * 10) / 10.0);
    }

    private LongStream slots() {
        return LongStream.rangeClosed(last - calls.length + 1, last);
    }

    RequestChart chart(long now) {
        advance(now);
        return new RequestChart(Instant.ofEpochMilli((last - calls.length + 1) * millis), Duration.ofMillis(millis),
                slots().mapToObj(this::at).toList());
    }

    void write(ValueWriter writer) {
        long[] used = slots().filter(slot -> calls[index(slot)] > 0).toArray();
        writer.number(last).count(used.length);
        for (long slot : used) {
            CallSummary one = at(slot);
            writer.number(last - slot).number(one.calls()).number(one.errors())
                    .number(Math.round(one.p95Millis() * 10));
        }
    }

    /** Takes the slots of which another member knows more. */
    void merge(ValueReader reader, long now) {
        advance(now);
        CallSummary own = at(last);
        long newest = reader.number("last");
        for (int left = reader.count("slots"); left > 0; left--) {
            raise(newest - reader.number("age"),
                    new CallSummary(reader.number("calls"), reader.number("errors"), reader.number("p95") / 10.0));
        }
        missedCalls += at(last).calls() - own.calls();
        missedErrors += at(last).errors() - own.errors();
    }
}
