package dev.roster.server.rollout.analysis;

import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What was reported to one member about a service since it last told the others. Not thread-safe. */
final class RequestBatch {
    CallCounts served = CallCounts.NONE;
    CallCounts called = CallCounts.NONE;
    @Nullable
    Onset servedOnset;
    @Nullable
    Onset calledOnset;

    /** Items as {@code namespace/name}, and called services by their names. */
    final Set<String> uses = new HashSet<>();

    /** @param untried whether the report has the first requests of its cohort */
    void serve(ServedReport report, boolean untried, Instant now) {
        served = served.plus(report.counts());
        // A report that ends with several failures in a row may have begun before them.
        int severity = report.counts().errors() > 0 && report.consecutiveErrors() > 2 ? 100 : severity(report.counts());
        servedOnset = worse(servedOnset,
                new Onset(now, report.cohort().items(), untried ? report.cohort().changed() : Set.of(), severity));
        report.cohort().items().keySet().forEach(item -> use(item.toString()));
    }

    void call(CallCounts counts, Instant now) {
        called = called.plus(counts);
        calledOnset = worse(calledOnset, new Onset(now, Map.of(), Set.of(), severity(counts)));
    }

    void use(String name) {
        if (uses.size() < ServiceRequests.MAX_USES) {
            uses.add(name);
        }
    }

    private static @Nullable Onset worse(@Nullable Onset known, Onset next) {
        return next.severity() >= ErrorWindow.FAILING_PERCENT && next.replaces(known) ? next : known;
    }

    /** Returns the percentage of failures, lowered for very few calls. */
    private static int severity(CallCounts counts) {
        long hanging = Math.max(0, counts.unanswered());
        return (int) (100 * (counts.errors() + hanging) / (counts.calls() + hanging + 1));
    }

    void write(ValueWriter writer) {
        served.writeAll(writer);
        called.writeAll(writer);
        Onset.write(writer, servedOnset);
        Onset.write(writer, calledOnset);
        writer.texts(uses);
    }

    static RequestBatch read(ValueReader reader) {
        RequestBatch batch = new RequestBatch();
        batch.served = CallCounts.readAll(reader);
        batch.called = CallCounts.readAll(reader);
        batch.servedOnset = Onset.read(reader);
        batch.calledOnset = Onset.read(reader);
        batch.uses.addAll(reader.texts("uses"));
        return batch;
    }
}
