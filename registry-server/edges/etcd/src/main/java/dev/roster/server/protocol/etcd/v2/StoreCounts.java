package dev.roster.server.protocol.etcd.v2;

import static java.util.Objects.requireNonNull;

import dev.roster.server.kv.etcd2.NodeEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Counts the outcomes of key requests at this member, under the names of {@code /v2/stats/store}. Thread-safe. */
final class StoreCounts {

    private final Map<String, Count> counts = new LinkedHashMap<>();

    private record Count(LongAdder succeeded, LongAdder failed) {}

    StoreCounts() {
        for (String name : List.of("gets", "sets", "delete", "update", "create", "compareAndSwap",
                "compareAndDelete")) {
            counts.put(name, new Count(new LongAdder(), new LongAdder()));
        }
    }

    void countGet(@Nullable Throwable failure) {
        count("gets", failure);
    }

    void countChange(NodeEvent.Action action, @Nullable Throwable failure) {
        count(switch (action) {
            case SET -> "sets";
            case CREATE -> "create";
            case UPDATE -> "update";
            case COMPARE_AND_SWAP -> "compareAndSwap";
            case DELETE, EXPIRE -> "delete";
            case COMPARE_AND_DELETE -> "compareAndDelete";
        }, failure);
    }

    ObjectNode toJson() {
        ObjectNode json = Json.object();
        counts.forEach((name, count) -> json.put(name + "Success", count.succeeded().sum()).put(name + "Fail",
                count.failed().sum()));
        return json;
    }

    private void count(String name, @Nullable Throwable failure) {
        Count count = requireNonNull(counts.get(name));
        (failure == null ? count.succeeded() : count.failed()).increment();
    }
}
