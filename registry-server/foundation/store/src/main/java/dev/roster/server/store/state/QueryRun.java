package dev.roster.server.store.state;

import dev.roster.server.store.KeyQuery;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.OperationResult.KeysFound;
import dev.roster.server.store.state.KeyIndex.KeyChain;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Executes a {@link KeyQuery} in one pass, holding at most twice as many keys as are wanted. */
final class QueryRun {
    private final KeyQuery query;
    private final @Nullable Comparator<KeyValue> order;
    private List<KeyValue> found = new ArrayList<>();
    private long count;
    private long wanted;

    private QueryRun(KeyQuery query) {
        this.query = query;
        this.order = query.order().equals(KeyQuery.Order.BY_KEY) ? null : query.order().comparator();
    }

    /** Queries keys as of a revision that the caller knows to be kept. */
    static KeysFound run(KeyIndex keys, KeyQuery query, long revision) {
        return run(keys, query, chain -> chain.at(revision));
    }

    /** Queries keys, each in the version that is chosen for it. */
    static KeysFound run(KeyIndex keys, KeyQuery query, Function<KeyChain, @Nullable KeyValue> version) {
        QueryRun run = new QueryRun(query);
        for (KeyChain chain : keys.in(query.range())) {
            KeyValue keyValue = version.apply(chain);
            if (keyValue != null) {
                run.meet(keyValue);
            }
        }
        return run.end();
    }

    /** Must be called in key order. */
    private void meet(KeyValue keyValue) {
        count++;
        if (query.detail() == KeyQuery.Detail.COUNT || !query.modified().contain(keyValue.modified())
                || !query.created().contain(keyValue.created())) {
            return;
        }
        wanted++;
        if (order == null) {
            if (found.size() < query.limit()) {
                found.add(keyValue);
            }
            return;
        }
        found.add(keyValue);
        if (found.size() / 2 >= query.limit()) {
            sortAndCut(order);
        }
    }

    private KeysFound end() {
        if (order != null) {
            sortAndCut(order);
        }
        boolean more = wanted > found.size();
        List<KeyValue> keys = query.detail() == KeyQuery.Detail.WITHOUT_VALUE
                ? found.stream().map(KeyValue::withoutValue).toList()
                : found;
        return new KeysFound(keys, more, count);
    }

    /** The sort is stable and keys arrive in key order, so ties stay in key order. */
    private void sortAndCut(Comparator<KeyValue> comparator) {
        found.sort(comparator);
        if (found.size() > query.limit()) {
            found = new ArrayList<>(found.subList(0, query.limit()));
        }
    }
}
