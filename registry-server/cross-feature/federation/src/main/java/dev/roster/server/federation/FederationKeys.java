package dev.roster.server.federation;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;

/** The keys of this package, see its description. */
final class FederationKeys {
    /** The key prefix for parts of large transactions. */
    static final String PARTS = "federation/part/";

    private static final String FROM = "federation/from/";
    private static final String FAILOVER = "federation/failover/";
    private static final String LINK = "federation/link/";

    private FederationKeys() {}

    /** Returns the range of all that was copied. */
    static KeyRange copies() {
        return KeyRange.prefix(FROM);
    }

    static KeyRange copies(String datacenter) {
        return KeyRange.prefix(from(datacenter, ""));
    }

    /** Returns the data center to which a key of {@link #copies} belongs. */
    static String datacenter(Key copy) {
        return part(copy, 2);
    }

    static Key position(String datacenter) {
        return Key.of(from(datacenter, "position"));
    }

    static KeyRange instances(String datacenter) {
        return KeyRange.prefix(from(datacenter, "instance/"));
    }

    static KeyRange instances(String datacenter, ServiceKey service) {
        return KeyRange.prefix(from(datacenter, "instance/" + path(service) + '!'));
    }

    static Key instance(String datacenter, InstanceKey instance) {
        return Key.of(from(datacenter, "instance/" + path(instance.service()) + '!' + instance.id()));
    }

    static KeyRange declared(String datacenter) {
        return KeyRange.prefix(from(datacenter, "declared/"));
    }

    /** Returns the key of the long tags and metadata that belong to the copy of an instance. */
    static Key declared(Key copy) {
        return Key.of(from(datacenter(copy), "declared/" + part(copy, 4) + '/' + part(copy, 5)));
    }

    static InstanceKey readInstance(Key copy) {
        String name = part(copy, 5);
        int end = name.indexOf('!');
        return new InstanceKey(
                new ServiceKey(new NamespaceName(part(copy, 4)), new ServiceName(name.substring(0, end))),
                new InstanceId(name.substring(end + 1)));
    }

    static KeyRange items(String datacenter) {
        return KeyRange.prefix(from(datacenter, "item/"));
    }

    static Key item(String datacenter, ItemKey item) {
        return Key.of(from(datacenter, "item/" + item));
    }

    static KeyRange arrivals(String datacenter) {
        return KeyRange.prefix(from(datacenter, "arrival/"));
    }

    static KeyRange arrivals(String datacenter, NamespaceName namespace) {
        return KeyRange.prefix(from(datacenter, "arrival/" + namespace + '/'));
    }

    static Key arrival(String datacenter, ItemKey item) {
        return Key.of(from(datacenter, "arrival/" + item));
    }

    /** Reads the key of the copy of an item, or of its arrival. */
    static ItemKey readItem(Key key) {
        return new ItemKey(new NamespaceName(part(key, 4)), new ItemName(part(key, 5)));
    }

    static KeyRange failovers() {
        return KeyRange.prefix(FAILOVER);
    }

    static Key failover(ServiceKey service) {
        return Key.of(FAILOVER + path(service));
    }

    static ServiceKey readFailover(Key key) {
        return new ServiceKey(new NamespaceName(part(key, 2)), new ServiceName(part(key, 3)));
    }

    static KeyRange links() {
        return KeyRange.prefix(LINK);
    }

    static Key link(Partner partner) {
        return Key.of(LINK + partner.role() + '/' + partner.name());
    }

    private static String from(String datacenter, String rest) {
        return FROM + datacenter + '/' + rest;
    }

    private static String path(ServiceKey service) {
        return service.namespace() + "/" + service.name();
    }

    private static String part(Key key, int index) {
        return key.utf8().split("/", -1)[index];
    }
}
