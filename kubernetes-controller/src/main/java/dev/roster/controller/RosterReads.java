package dev.roster.controller;

import dev.roster.api.Page;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.registry.Instance;
import dev.roster.client.ApiCall;
import dev.roster.client.PageRequest;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterRejectedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads of Roster's API that several reconcilers need. */
final class RosterReads {
    static final int PAGE = 500;

    private RosterReads() {}

    static <T> Stream<T> all(String prefix, Function<PageRequest, Page<T>> list) {
        List<T> items = new ArrayList<>();
        PageRequest request = new PageRequest(prefix.isEmpty() ? null : prefix, PAGE, null);
        do {
            Page<T> page = list.apply(request);
            items.addAll(page.items());
            request = request.withCursor(page.nextCursor());
        } while (request.cursor() != null);
        return items.stream();
    }

    /** Returns nothing only for the given problem code. Any other 404, such as a proxy's, is a failure. */
    static <T> Optional<T> unless(String notFound, Supplier<T> read) {
        try {
            return Optional.of(read.get());
        } catch (RosterRejectedException e) {
            if (e.is(notFound)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Unlike a lookup, this includes the instances that report themselves as unhealthy. */
    static List<Instance> instances(RosterClient client, String service) {
        ApiCall call = ApiCall.get("/namespaces/{namespace}/services/{service}/instances", client.namespace(), service);
        return unless("service-not-found",
                () -> all("", page -> client.api().list(call.page(page), Instance.class)).toList()).orElse(List.of());
    }

    /** Requires that a missing item was deleted. Without a history, Roster may have lost its data instead. */
    static void requireDeleted(RosterClient client, String name) {
        if (unless("config-not-found", () -> client.configs().versions(name, PageRequest.first().withLimit(1)))
                .filter(page -> !page.items().isEmpty()).isEmpty()) {
            throw new SyncException("the item does not exist and has no history, so any content is kept");
        }
    }

    /** Returns an item with its secrets {@code masked} or {@code plain}. */
    static Optional<ConfigItem> item(RosterClient client, String name, String secrets) {
        return unless("config-not-found", () -> client.api().ask(
                ApiCall.get("/namespaces/{namespace}/configs/{item}", client.namespace(), name).query("secrets",
                        secrets),
                ConfigItem.class));
    }
}
