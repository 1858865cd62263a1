package dev.roster.server.agent.services;

import dev.roster.api.registry.InstanceStatus;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckMethod.Schedule;
import dev.roster.server.registry.instance.CheckTls;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.CheckId;
import dev.roster.server.registry.name.ForeignNames;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * Derives an instance from a container in the Engine API's list. Labels may come from an untrusted image, so they
 * cannot specify a command or a host to connect to.
 */
final class ContainerLabels {
    static final String PREFIX = "roster.";
    static final String SERVICE = PREFIX + "service";

    private static final String METADATA = "metadata.";
    private static final List<String> NAMES = List.of("service", "id", "namespace", "port", "network", "secure", "zone",
            "cluster", "version",
            "tags", "weight", "check.http", "check.tcp", "check.interval", "check.timeout");
    private static final Set<String> ALL_ADDRESSES = Set.of("", "0.0.0.0", "::");

    private final JsonNode container;
    private final Defaults defaults;
    private final Map<String, String> labels = new TreeMap<>();

    ContainerLabels(JsonNode container, Defaults defaults) {
        this.container = container;
        this.defaults = defaults;
        container.path("Labels").properties().stream().filter(label -> label.getKey().startsWith(PREFIX))
                .forEach(label -> labels.put(label.getKey().substring(PREFIX.length()), label.getValue().asString("")));
    }

    /** Returns the container's own name. Those with a second slash are names of links to it. */
    String name() {
        return container.path("Names").valueStream().map(name -> name.asString(""))
                .filter(name -> name.lastIndexOf('/') == 0)
                .map(name -> name.substring(1)).findFirst().orElse(container.path("Id").asString(""));
    }

    /** Returns the instance; throws {@link InvalidArgumentException} with the name of a label, less its prefix. */
    Definition definition() {
        Map<String, String> metadata = new TreeMap<>();
        labels.forEach((name, value) -> {
            if (name.startsWith(METADATA)) {
                metadata.put(name.substring(METADATA.length()), value);
            } else if (!NAMES.contains(name)) {
                throw new InvalidArgumentException(name, value,
                        "no such label; there are " + String.join(", ", NAMES) + " and metadata.*");
            }
        });
        ServiceKey service = new ServiceKey(label("namespace").map(NamespaceName::new).orElse(defaults.namespace()),
                new ServiceName(label("service").orElse("")));
        InstanceId id = label("id").map(InstanceId::new)
                .orElseGet(() -> ForeignNames.id(defaults.host() + ":" + name()));
        Traits traits = new Traits(labels.get("zone"), labels.get("cluster"), labels.get("version"),
                Arrays.stream(label("tags").orElse("").split(",")).map(String::strip).filter(tag -> !tag.isEmpty())
                        .toList(),
                number("weight", Double::valueOf).orElse(Traits.DEFAULT_WEIGHT), metadata);
        Endpoint endpoint = endpoint();
        return new Definition(new InstanceKey(service, id), endpoint, traits, status(), Registration.DEFAULT_TTL,
                checks(endpoint));
    }

    private Endpoint endpoint() {
        List<JsonNode> ports = container.path("Ports").valueStream()
                .filter(port -> port.path("Type").asString("").equals("tcp")).toList();
        int inner = number("port", Integer::valueOf).orElseGet(() -> onlyPort(ports));
        boolean secure = flag("secure");
        if (container.path("HostConfig").path("NetworkMode").asString("").equals("host")) {
            return new Endpoint(defaults.host(), inner, secure, Map.of());
        }
        Optional<String> network = label("network");
        if (network.isPresent()) {
            String address = container.path("NetworkSettings").path("Networks").path(network.get()).path("IPAddress")
                    .asString("");
            if (address.isEmpty()) {
                throw new InvalidArgumentException("network", network.get(),
                        "a network in which the container has an address");
            }
            return new Endpoint(address, inner, secure, Map.of());
        }
        // The engine lists a port once per address, in no fixed order; prefer IPv4.
        JsonNode published = ports.stream()
                .filter(port -> port.path("PrivatePort").asInt(0) == inner && port.path("PublicPort").asInt(0) > 0)
                .min(Comparator.comparing((JsonNode port) -> port.path("IP").asString("").contains(":"))
                        .thenComparing(JsonNode::toString))
                .orElseThrow(() -> new InvalidArgumentException("port", inner,
                        "a port that is published; or name the network in which callers reach the container by the label roster.network"));
        String bound = published.path("IP").asString("");
        return new Endpoint(ALL_ADDRESSES.contains(bound) ? defaults.host() : bound,
                published.path("PublicPort").asInt(0), secure, Map.of());
    }

    private static int onlyPort(List<JsonNode> ports) {
        List<Integer> all = ports.stream().map(port -> port.path("PrivatePort").asInt(0)).distinct().toList();
        if (all.size() != 1) {
            throw new InvalidArgumentException("port", null,
                    "the port within the container, which exposes " + all.size() + " for TCP");
        }
        return all.getFirst();
    }

    /** The list has Docker's health status only as text, such as {@code Up 2 minutes (unhealthy)}. */
    private InstanceStatus status() {
        String words = container.path("Status").asString("");
        if (!container.path("State").asString("").equals("running") || words.endsWith("(unhealthy)")) {
            return InstanceStatus.DOWN;
        }
        return words.endsWith("(health: starting)") ? InstanceStatus.STARTING : InstanceStatus.UP;
    }

    private List<LocalCheck> checks(Endpoint endpoint) {
        Schedule schedule = Durations.schedule(
                label("check.interval").map(text -> Durations.parse("check.interval", text)),
                label("check.timeout").map(text -> Durations.parse("check.timeout", text)), 1,
                Schedule.DEFAULT_FAILURES);
        List<LocalCheck> checks = new ArrayList<>();
        label("check.http").ifPresent(path -> checks.add(new LocalCheck.Call(new CheckId("http"), endpoint,
                // Not verified: the certificate is unlikely to match the host's address, and nothing secret is sent.
                new CheckMethod.Http(path, null, endpoint.secure() ? new CheckTls(new CheckTls.Nobody(), null) : null,
                        schedule))));
        if (flag("check.tcp")) {
            checks.add(new LocalCheck.Call(new CheckId("tcp"), endpoint, new CheckMethod.Tcp(null, schedule)));
        }
        return checks;
    }

    private Optional<String> label(String name) {
        return Optional.ofNullable(labels.get(name));
    }

    private boolean flag(String name) {
        String value = label(name).orElse("false");
        if (!value.equals("true") && !value.equals("false")) {
            throw new InvalidArgumentException(name, value, "true or false");
        }
        return value.equals("true");
    }

    private <T> Optional<T> number(String name, Function<String, T> parser) {
        try {
            return label(name).map(parser);
        } catch (NumberFormatException e) {
            throw new InvalidArgumentException(name, labels.get(name), "a number");
        }
    }
}
