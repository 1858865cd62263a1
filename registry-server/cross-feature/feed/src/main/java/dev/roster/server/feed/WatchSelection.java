package dev.roster.server.feed;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.gray.GrayClient;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a client watches: at least one service, item, key range or instance's log levels, which need not exist yet.
 *
 * @param services services whose instances are wanted, in the order asked for, each once, at most {@value #MAX_TARGETS}
 * @param items configuration items that are wanted, in the order asked for, each once, at most {@value #MAX_TARGETS}
 * @param client the client attributes by which gray releases select
 * @param keys ranges of keys that are wanted, in the order asked for, each once, at most {@value #MAX_TARGETS}
 * @param logLevels the instance whose temporary log levels are wanted, null for none
 */
public record WatchSelection(List<ServiceKey> services, List<ItemKey> items, GrayClient client,
        List<KeySelection> keys, @Nullable InstanceKey logLevels) {

    /** The limit for services, items and key ranges each; the store compares every change with each of them. */
    public static final int MAX_TARGETS = 1000;

    /** Creates a selection for a client that no gray release selects. */
    public WatchSelection(List<ServiceKey> services, List<ItemKey> items) {
        this(services, items, GrayClient.UNKNOWN);
    }

    /** Creates a selection without keys. */
    public WatchSelection(List<ServiceKey> services, List<ItemKey> items, GrayClient client) {
        this(services, items, client, List.of());
    }

    /** Creates a selection without log levels. */
    public WatchSelection(List<ServiceKey> services, List<ItemKey> items, GrayClient client, List<KeySelection> keys) {
        this(services, items, client, keys, null);
    }

    /** Drops duplicates; rejects an empty or too large selection with {@link InvalidArgumentException}. */
    public WatchSelection {
        checkSize("services", services);
        checkSize("configs", items);
        checkSize("keys", keys);
        // A change does not name its tree.
        if (keys.stream().map(KeySelection::kind).distinct().count() > 1) {
            throw new InvalidArgumentException("keys", "several trees", "the same tree in all entries of a stream");
        }
        if (services.isEmpty() && items.isEmpty() && keys.isEmpty() && logLevels == null) {
            throw new InvalidArgumentException("services", "no service and no item", "at least one service or item");
        }
        services = List.copyOf(new LinkedHashSet<>(services));
        items = List.copyOf(new LinkedHashSet<>(items));
        keys = List.copyOf(new LinkedHashSet<>(keys));
    }

    /** Returns whether nothing but log levels is wanted. */
    public boolean hasOnlyLogLevels() {
        return services.isEmpty() && items.isEmpty() && keys.isEmpty();
    }

    private static void checkSize(String field, List<?> targets) {
        if (targets.size() > MAX_TARGETS) {
            throw new InvalidArgumentException(field, targets.size() + " entries",
                    "at most " + MAX_TARGETS + " entries");
        }
    }
}
