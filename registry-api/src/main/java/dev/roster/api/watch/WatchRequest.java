package dev.roster.api.watch;

import dev.roster.api.config.ConfigClient;
import dev.roster.api.kv.KeyTarget;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The resources that a client subscribes to.
 *
 * @param services the services to watch, at most 1,000; null means none
 * @param configs configuration items to watch, whether or not they exist yet, at most 1,000; null means none
 * @param since the last revision that the caller has seen: only later changes are sent and no snapshot; null asks for a
 *     snapshot. When the server no longer has the changes since then it responds with 410.
 * @param client the client's identity for gray releases; null means that they do not select it
 * @param subscriber the client's name, unique among the subscribing processes: 1 to 128 letters, digits, dots, colons,
 *     hyphens and underscores. A client that sets it acknowledges the events, and is waited for when an instance is
 *     drained; null means that the client does not acknowledge.
 * @param keys keys and prefixes of keys to watch, at most 1,000; null means none
 */
public record WatchRequest(@Nullable List<Target> services, @Nullable List<Target> configs, @Nullable Long since,
        @Nullable ConfigClient client, @Nullable String subscriber, @Nullable List<KeyTarget> keys) {

    /**
     * The request header that names the caller's own instance, as {@code namespace/service/id}. The server stops
     * offering it if the caller closes the stream and does not come back.
     */
    public static final String INSTANCE_HEADER = "Roster-Instance";

    /** Creates a request without keys. */
    public WatchRequest(@Nullable List<Target> services, @Nullable List<Target> configs, @Nullable Long since,
            @Nullable ConfigClient client, @Nullable String subscriber) {
        this(services, configs, since, client, subscriber, null);
    }

    /** Creates a request for a client that does not acknowledge. */
    public WatchRequest(@Nullable List<Target> services, @Nullable List<Target> configs, @Nullable Long since,
            @Nullable ConfigClient client) {
        this(services, configs, since, client, null);
    }

    /**
     * Names a service or a configuration item.
     *
     * @param namespace namespace; null means {@code default}
     * @param name name within the namespace
     */
    public record Target(@Nullable String namespace, @Nullable String name) {}
}
