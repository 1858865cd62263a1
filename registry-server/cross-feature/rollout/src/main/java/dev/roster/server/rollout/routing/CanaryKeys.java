package dev.roster.server.rollout.routing;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;

/** The keys of canaries: an area, a namespace and a service. Routing watches some of them. */
public final class CanaryKeys {
    private static final String HISTORY = "canary-versions/";

    /** The histories of versions of all services. */
    public static final KeyRange HISTORIES = KeyRange.prefix(HISTORY);

    private CanaryKeys() {}

    public static Key history(ServiceKey service) {
        return Key.of(HISTORY + service.namespace() + '/' + service.name());
    }

    static KeyRange histories(NamespaceName namespace) {
        return KeyRange.prefix(HISTORY + namespace + '/');
    }

    public static ServiceKey serviceOf(Key key) {
        String[] names = key.utf8().split("/", 3);
        return new ServiceKey(new NamespaceName(names[1]), new ServiceName(names[2]));
    }
}
