package dev.roster.server.rollout.analysis;

import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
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

    /** The reports of its instances, by their ids. */
    final List<Map.Entry<String, RequestSpan>> instances = new ArrayList<>();

    /** Its own calls, by the called service. Those that found no instance have failed. */
    final Map<String, CallCounts> calls = new HashMap<>();

    /** @param untried whether the report has the first requests of its cohort */
    void serve(ServedReport report, boolean untried, Instant now) {
        served = served.plus(report.counts());
        // A report that ends with several failures in a row may have begun before them.
        int severity = report.counts().errors() > 0 && report.consecutiveErrors() > 2
                ? 100
                : Onset.severity(report.counts());
        servedOnset = Onset.worse(servedOnset, new Onset(now, report.cohort().items().hashCode(),
                untried && !report.cohort().changed().isEmpty(), severity));
        long hanging = Math.max(0, report.counts().unanswered());
        if (instances.size() < 2 * InstanceSpans.MAX_INSTANCES) {
            instances.add(Map.entry(report.instance(),
                    new RequestSpan(report.process() == null ? RequestSpan.Cut.OTHER : RequestSpan.Cut.START, now, now,
                            report.cohort().version(), report.cohort().items(), report.counts().calls() + hanging,
                            report.counts().errors() + hanging)));
        }
        report.cohort().items().keySet().forEach(item -> use(item.toString()));
    }

    void call(CallCounts counts, Instant now) {
        called = called.plus(counts);
        calledOnset = Onset.worse(calledOnset, new Onset(now, 0, false, Onset.severity(counts)));
    }

    void callOf(String service, CallCounts counts) {
        if (calls.size() < ServiceRequests.MAX_USES) {
            calls.merge(service, counts.withoutLatencies(), CallCounts::plus);
        }
    }

    void use(String name) {
        if (uses.size() < ServiceRequests.MAX_USES) {
            uses.add(name);
        }
    }

    void write(ValueWriter writer) {
        served.writeAll(writer);
        called.writeAll(writer);
        Onset.write(writer, servedOnset);
        Onset.write(writer, calledOnset);
        writer.texts(uses).count(instances.size());
        instances.forEach(one -> one.getValue().write(writer.text(one.getKey())));
        writer.count(calls.size());
        calls.forEach((service, counts) -> counts.write(writer.text(service)));
    }

    static RequestBatch read(ValueReader reader) {
        RequestBatch batch = new RequestBatch();
        batch.served = CallCounts.readAll(reader);
        batch.called = CallCounts.readAll(reader);
        batch.servedOnset = Onset.read(reader);
        batch.calledOnset = Onset.read(reader);
        batch.uses.addAll(reader.texts("uses"));
        batch.instances
                .addAll(Traffic.list(reader, () -> Map.entry(reader.text("instance"), RequestSpan.read(reader))));
        for (int left = reader.count("calls"); left > 0; left--) {
            batch.calls.put(reader.text("service"), CallCounts.read(reader));
        }
        return batch;
    }
}
