package dev.roster.server.registry.name;

/**
 * Names an instance.
 *
 * @param service the service it is an instance of
 * @param id its id there
 */
public record InstanceKey(ServiceKey service, InstanceId id) {

    /** Parses the three names; an invalid one is rejected with its field. */
    public static InstanceKey of(String namespace, String service, String id) {
        return new InstanceKey(ServiceKey.of(namespace, service), new InstanceId(id));
    }

    @Override
    public String toString() {
        return service + "/" + id;
    }
}
