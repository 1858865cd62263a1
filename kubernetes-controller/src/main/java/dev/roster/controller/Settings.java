package dev.roster.controller;

import static java.util.Objects.requireNonNullElse;

import java.net.URI;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The controller's settings, which the chart renders as JSON. No address has a default.
 *
 * @param cluster marks the instances that this controller owns, so it must be unique among a Roster's clusters
 * @param namespace where its Lease and its status ConfigMap are
 * @param name the name of both
 * @param audience what Roster expects in the tokens of service accounts
 * @param listen where it serves its probe and metrics, such as {@code http://0.0.0.0:7402}
 * @param namespaces by the name of a Kubernetes namespace
 * @param formerNamespaces Roster namespaces from which it removes its instances
 */
record Settings(String cluster, String namespace, String name, String audience, URI listen, Connection roster,
        Connection kubernetes, Map<String, Selection> namespaces, @Nullable List<String> formerNamespaces) {

    static final String VARIABLE = "ROSTER_CONTROLLER_SETTINGS";

    Settings {
        requireLabel("cluster", cluster);
        requireLabel("namespace", namespace);
        requireLabel("name", name);
        require("audience", audience);
        require("listen", listen);
        require("roster", roster);
        require("kubernetes", kubernetes);
        require("namespaces", namespaces);
        namespaces.keySet().forEach(key -> requireLabel("namespaces", key));
        if (formerNamespaces != null) {
            formerNamespaces.forEach(former -> requireLabel("formerNamespaces", former));
        }
    }

    /** How to reach a server. The token file is read again when it changes. */
    record Connection(List<URI> addresses, String tokenFile, @Nullable String caFile) {
        Connection {
            require("addresses", addresses == null || addresses.isEmpty() ? null : addresses);
            require("tokenFile", tokenFile);
        }
    }

    /**
     * What one Kubernetes namespace gets. A null list turns a feature off; an empty one also removes its objects.
     *
     * @param services names, or prefixes followed by an asterisk
     * @param serviceNames the names of imported Services, by the name of their service in Roster
     * @param configMaps items, written likewise
     */
    record Selection(String rosterNamespace, @Nullable List<String> services,
            @Nullable Map<String, String> serviceNames, @Nullable List<String> configMaps, @Nullable Secrets secrets,
            @Nullable Boolean restarts) {
        Selection {
            requireLabel("rosterNamespace", rosterNamespace);
            if (serviceNames != null) {
                serviceNames.forEach((service, name) -> requireLabel("serviceNames." + service, name));
            }
        }

        String serviceName(String service) {
            return requireNonNullElse(serviceNames, Map.<String, String>of()).getOrDefault(service,
                    Names.inKubernetes(service));
        }
    }

    /** Items that become Secrets, and the credentials of the target namespace with which they are read. */
    record Secrets(List<String> items, @Nullable String serviceAccount, @Nullable String tokenSecret) {
        Secrets {
            require("secrets.items", items);
            if ((serviceAccount == null) == (tokenSecret == null)) {
                throw new IllegalArgumentException("secrets: set either serviceAccount or tokenSecret");
            }
        }
    }

    static Settings parse(@Nullable String json) {
        require(VARIABLE, json);
        try {
            return JsonMapper.shared().readerFor(Settings.class).with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .readValue(json);
        } catch (JacksonException e) {
            throw new IllegalArgumentException(VARIABLE + ": "
                    + (e.getCause() instanceof IllegalArgumentException cause
                            ? cause.getMessage()
                            : e.getOriginalMessage()),
                    e);
        }
    }

    List<String> rosterNamespaces() {
        return namespaces.values().stream().map(Selection::rosterNamespace).distinct().sorted().toList();
    }

    private static void require(String field, @Nullable Object value) {
        if (value == null) {
            throw new IllegalArgumentException(field + " is missing");
        }
    }

    private static void requireLabel(String field, @Nullable String value) {
        if (value == null || !Names.isLabel(value)) {
            throw new IllegalArgumentException(
                    field + ": expected 1 to 63 lower-case letters, digits and inner hyphens, got " + value);
        }
    }
}
