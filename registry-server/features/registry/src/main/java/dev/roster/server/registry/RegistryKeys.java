package dev.roster.server.registry;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.name.CheckId;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.ApplicationItems;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.LeaseId;
import java.util.List;
import java.util.stream.Stream;

/** The keys of the registry, see the package's description. */
public final class RegistryKeys {
    private static final String ROOT = "registry/";
    private static final String REPORTS = "registry-reports/";
    private static final String HOSTS = "registry-hosts/";
    private static final String UNHEALTHY = "registry-unhealthy/";
    private static final String DETAILS = "registry-details/";
    private static final String DEFERRED = "registry-deferred/";
    private static final String OVERRIDES = "registry-overrides/";
    private static final String KNOWN = ApplicationItems.KNOWN_SERVICES;
    private static final String LEASES = "registry-leases/";
    private static final char BEFORE_ID = '!';

    private static final Key UNHEALTHY_PREFIX = Key.of(UNHEALTHY);

    private RegistryKeys() {}

    public static Key of(InstanceKey instance) {
        return Key.of(service(instance.service()) + instance.id());
    }

    /** Returns the key under which an instance is stored. */
    static Key of(RegisteredInstance instance) {
        return instance.isHidden() ? unhealthy(instance.key()) : of(instance.key());
    }

    /** Returns the key of an instance's unhealthy record. */
    static Key unhealthy(InstanceKey instance) {
        return Key.of(service(UNHEALTHY, instance.service()) + instance.id());
    }

    static KeyRange unhealthy(ServiceKey service) {
        return KeyRange.prefix(service(UNHEALTHY, service));
    }

    public static KeyRange unhealthy(NamespaceName namespace) {
        return KeyRange.prefix(UNHEALTHY + namespace + '/');
    }

    public static KeyRange unhealthy() {
        return KeyRange.prefix(UNHEALTHY);
    }

    public static boolean isUnhealthy(Key key) {
        return key.startsWith(UNHEALTHY_PREFIX);
    }

    /** Returns the key of what an instance reports about itself. */
    static Key details(InstanceKey instance) {
        return Key.of(service(DETAILS, instance.service()) + instance.id());
    }

    /** Returns the key of an instance's remembered drain or weight. */
    static Key override(InstanceKey instance) {
        return Key.of(service(OVERRIDES, instance.service()) + instance.id());
    }

    static KeyRange overrides(ServiceKey service) {
        return KeyRange.prefix(service(OVERRIDES, service));
    }

    static KeyRange overrides() {
        return KeyRange.prefix(OVERRIDES);
    }

    /** Returns the key that marks a lease as shared. */
    static Key sharedLease(LeaseId lease) {
        return Key.of(LEASES + lease);
    }

    /** Returns the key of an update that waits for its instance. */
    static Key deferred(InstanceKey instance) {
        return Key.of(service(DEFERRED, instance.service()) + instance.id());
    }

    static KeyRange deferred() {
        return KeyRange.prefix(DEFERRED);
    }

    /** Returns the key that exists from a service's first instance until it is retired. */
    static Key known(ServiceKey service) {
        return Key.of(service(KNOWN, service));
    }

    public static KeyRange known(NamespaceName namespace) {
        return KeyRange.prefix(KNOWN + namespace + '/');
    }

    static KeyRange known() {
        return KeyRange.prefix(KNOWN);
    }

    /** Returns the key of the definition of a service, which comes before those of its instances. */
    public static Key of(ServiceKey service) {
        return Key.of(service(service));
    }

    /** Returns the key that exists while a check's report is valid. */
    static Key of(InstanceKey instance, CheckId check) {
        return Key.of(REPORTS + instance.service().namespace() + '/' + instance.service().name() + BEFORE_ID
                + instance.id() + BEFORE_ID + check);
    }

    /** Returns the range of all valid reports. */
    static KeyRange reports() {
        return KeyRange.prefix(REPORTS);
    }

    /** Returns the instance to which a report key belongs. */
    static InstanceKey reporter(Key report) {
        String text = report.utf8();
        return read(Key.of(ROOT + text.substring(REPORTS.length(), text.lastIndexOf(BEFORE_ID))));
    }

    /** Returns the key that is there while a host is in maintenance. */
    static Key ofHost(NamespaceName namespace, String host) {
        return Key.of(HOSTS + namespace + '/' + host);
    }

    static NamespaceName namespaceOfHost(Key key) {
        String text = key.utf8();
        return new NamespaceName(text.substring(HOSTS.length(), text.indexOf('/', HOSTS.length())));
    }

    /** Returns the range of the hosts of a namespace that are in maintenance. */
    static KeyRange hosts(NamespaceName namespace) {
        return KeyRange.prefix(HOSTS + namespace + '/');
    }

    static KeyRange hosts() {
        return KeyRange.prefix(HOSTS);
    }

    /** Returns the ranges of the keys that heartbeats and check reports can keep alive. */
    static List<KeyRange> leased() {
        return List.of(all(), unhealthy(), reports(), KeyRange.prefix(DETAILS), KeyRange.prefix(LEASES));
    }

    /** Returns the range of the definition of a service and all its instances. */
    static KeyRange all(ServiceKey service) {
        return KeyRange.prefix(service(service));
    }

    /** Returns the ranges of all that is kept of a service and its instances. */
    static List<KeyRange> everything(ServiceKey service) {
        return Stream.of(ROOT, KNOWN, UNHEALTHY, DETAILS, REPORTS, OVERRIDES, DEFERRED)
                .map(prefix -> KeyRange.prefix(service(prefix, service))).toList();
    }

    /** Returns the range of all instances of a service. */
    static KeyRange instances(ServiceKey service) {
        return all(service).after(of(service));
    }

    /** Returns the range of the services of a namespace whose name begins with a text, with their instances. */
    static KeyRange services(NamespaceName namespace, String prefix) {
        return KeyRange.prefix(namespace(namespace) + prefix);
    }

    /** Returns the range of all services of a namespace, with their instances. */
    public static KeyRange all(NamespaceName namespace) {
        return KeyRange.prefix(namespace(namespace));
    }

    /** Returns the range of everything that the registry holds. */
    public static KeyRange all() {
        return KeyRange.prefix(ROOT);
    }

    /** Returns whether a key of the registry is that of the definition of a service, and not of an instance. */
    public static boolean isDefinition(Key key) {
        String text = key.utf8();
        return text.charAt(text.length() - 1) == BEFORE_ID;
    }

    /** Reads the key of an instance. */
    public static InstanceKey read(Key key) {
        String text = key.utf8();
        return new InstanceKey(service(text), new InstanceId(text.substring(text.indexOf(BEFORE_ID) + 1)));
    }

    /** Returns the id in the key of an instance; empty for the key of a definition. */
    static String id(Key key) {
        String text = key.utf8();
        return text.substring(text.indexOf(BEFORE_ID) + 1);
    }

    /** Returns the service to which a definition key or instance key belongs. */
    public static ServiceKey service(Key key) {
        return service(key.utf8());
    }

    private static ServiceKey service(String text) {
        int namespaceStart = text.indexOf('/') + 1;
        int namespaceEnd = text.indexOf('/', namespaceStart);
        return new ServiceKey(new NamespaceName(text.substring(namespaceStart, namespaceEnd)),
                new ServiceName(text.substring(namespaceEnd + 1, text.indexOf(BEFORE_ID, namespaceEnd + 1))));
    }

    private static String namespace(NamespaceName namespace) {
        return ROOT + namespace + '/';
    }

    private static String service(ServiceKey service) {
        return service(ROOT, service);
    }

    private static String service(String prefix, ServiceKey service) {
        return prefix + service.namespace() + '/' + service.name() + BEFORE_ID;
    }
}
