package dev.roster.console.services;

import dev.roster.api.logging.ServiceLogLevels;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceReport;
import dev.roster.api.registry.RememberedOverride;
import dev.roster.api.registry.ServiceHealth;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.api.registry.ServiceReport;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.session.Rights;
import dev.roster.routing.Lanes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What several pages ask about services. */
public final class Services {
    /** So many names of 128 characters fit into the address of one request. */
    private static final int NAMES_AT_ONCE = 40;

    private Services() {}

    /** A service with all its instances, also the unhealthy ones; nothing if it is unknown or retired. */
    public static Optional<ServiceInstances> find(String ns, String service, Api api) {
        return api.find(ApiCall.get("/namespaces/{namespace}/services/{service}/report", ns, service),
                ServiceInstances.class,
                "service-not-found");
    }

    /** The drains and weights that wait for instances that have gone. */
    static List<RememberedOverride> remembered(String ns, String service, Api api) {
        return api.list(ApiCall.get("/namespaces/{namespace}/services/{service}/overrides", ns, service),
                RememberedOverride.class).items().stream().filter(one -> one.goneAt() != null).toList();
    }

    /** The temporary log levels of a service and its instances, which only its editors may read. */
    public static ServiceLogLevels logLevels(String ns, String service, Api api) {
        return api.ask(ApiCall.get("/namespaces/{namespace}/services/{service}/log-levels", ns, service),
                ServiceLogLevels.class);
    }

    /** An instance, if it is registered. */
    public static Optional<Instance> findInstance(String ns, String service, String id, Api api) {
        return api.find(ApiCall.get("/namespaces/{namespace}/services/{service}/instances/{id}", ns, service, id),
                Instance.class, "instance-not-found");
    }

    /** What an instance reports about itself; empty parts if it has just left. */
    static InstanceReport report(String ns, String service, String id, Api api) {
        try {
            return api.ask(
                    ApiCall.get("/namespaces/{namespace}/services/{service}/instances/{id}/report", ns, service, id),
                    InstanceReport.class);
        } catch (RefusedException e) {
            if (e.status() != 404) {
                throw e;
            }
            return new InstanceReport(null, null, null, null);
        }
    }

    /** How some services are, by name. Those that are gone, or that the user may not see, are left out. */
    public static Map<String, ServiceHealth> health(String ns, List<String> names, Api api) {
        Map<String, ServiceHealth> found = new HashMap<>();
        for (int from = 0; from < names.size(); from += NAMES_AT_ONCE) {
            ApiCall call = ApiCall.get("/namespaces/{namespace}/service-report", ns);
            for (String name : names.subList(from, Math.min(names.size(), from + NAMES_AT_ONCE))) {
                call = call.query("service", name);
            }
            api.ask(call, ServiceReport.class).services().forEach(health -> found.put(health.name(), health));
        }
        return found;
    }

    /** Whether the user may change every service of a namespace, as the maintenance of a host needs. */
    public static boolean editsAll(String ns, Rights rights) {
        return rights.may(Permission.OPERATE_SERVICES, ns);
    }

    /** Whether the user knows an application by its configuration, but may not see its service. */
    public static boolean readsOnlyConfiguration(String ns, String service, Rights rights) {
        return !rights.may(Permission.READ_SERVICES, ns, Lanes.baselineOf(service))
                && rights.may(Permission.READ_ITEMS, ns, service);
    }
}
