package dev.roster.console.coordination;

import dev.roster.api.Page;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * All of a kind in a namespace, up to a bound. The API lists by name; the console orders by need and searches anywhere in names.
 *
 * @param cut whether there are more than were read
 */
record Listing<T>(List<T> things, boolean cut) {

    static final int PER_REQUEST = 1_000;

    /** As many sessions, barriers or counters as a namespace may have. */
    static final int MOST = 10_000;

    static <T> Listing<T> read(Api api, String ns, Topic topic, Class<T> type, @Nullable String prefix, int most) {
        ApiCall call = ApiCall.get("/namespaces/{namespace}/" + topic.key(), ns).query("prefix", prefix)
                .query("limit", PER_REQUEST);
        List<T> things = new ArrayList<>();
        String cursor = null;
        do {
            Page<T> page = api.list(call.query("cursor", cursor), type);
            things.addAll(page.items());
            cursor = page.nextCursor();
        } while (cursor != null && things.size() < most);
        return new Listing<>(things, cursor != null);
    }

    <R> Listing<R> map(Function<T, R> mapper) {
        return new Listing<>(things.stream().map(mapper).toList(), cut);
    }
}
