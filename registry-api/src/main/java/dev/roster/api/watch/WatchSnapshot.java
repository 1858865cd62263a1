package dev.roster.api.watch;

import dev.roster.api.kv.KeyState;
import dev.roster.api.registry.ServiceInstances;
import java.util.List;

/**
 * The state of everything watched at one revision.
 *
 * @param revision the revision; changes after it follow
 * @param services each watched service, in the requested order
 * @param configs each watched item, in the requested order
 * @param keys each watched key or prefix, in the requested order
 */
public record WatchSnapshot(long revision, List<ServiceInstances> services, List<ConfigState> configs,
        List<KeyState> keys) {
    public WatchSnapshot {
        services = services == null ? List.of() : List.copyOf(services);
        configs = configs == null ? List.of() : List.copyOf(configs);
        keys = keys == null ? List.of() : List.copyOf(keys);
    }

    /** Creates a snapshot without keys. */
    public WatchSnapshot(long revision, List<ServiceInstances> services, List<ConfigState> configs) {
        this(revision, services, configs, List.of());
    }
}
