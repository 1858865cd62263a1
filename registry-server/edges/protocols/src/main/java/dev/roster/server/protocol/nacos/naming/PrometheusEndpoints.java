package dev.roster.server.protocol.nacos.naming;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.feed.Namespaces;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.nacos.Call;
import dev.roster.server.protocol.nacos.Calls;
import dev.roster.server.protocol.nacos.Json;
import dev.roster.server.protocol.nacos.Responses;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.registry.index.RegistryIndex;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Instances as targets of Prometheus' HTTP service discovery, whatever their health. */
final class PrometheusEndpoints implements Calls {
    private static final Operation TARGETS = Operation.read("prometheus").blocking();

    /** Nacos replaces only dots and hyphens, but one invalid name makes Prometheus reject all targets. */
    private static final Pattern INVALID = Pattern.compile("\\W|^(?=\\d|$)");

    private final Lookups lookups;
    private final Namespaces namespaces;

    PrometheusEndpoints(Lookups lookups, Namespaces namespaces) {
        this.lookups = lookups;
        this.namespaces = namespaces;
    }

    @Override
    public List<Call<Response>> endpoints() {
        return List.of(Call.http("GET", "/prometheus", TARGETS, (caller, _) -> targets(caller, readable(caller), "")),
                Call.http("GET", "/prometheus/namespaceId", TARGETS, (caller, request) -> targets(caller,
                        Stream.of(request.namespace()), request.fields().text("service"))));
    }

    private Stream<NamespaceName> readable(Caller caller) {
        return namespaces.list(caller).names().stream()
                .filter(name -> caller.maySomewhere(Role.READER, name, AccessScope.Kind.SERVICES));
    }

    private CompletableFuture<Response> targets(Caller caller, Stream<NamespaceName> in, String name) {
        return completedFuture(Responses.json(in
                .flatMap(one -> RegistryIndex.await(lookups.index(caller, one).current(caller)).services().stream())
                .filter(service -> name.isEmpty() || GroupedName.of(service).name().equals(name))
                .flatMap(service -> service.instances().stream()).map(NacosInstance::shown)
                .map(PrometheusEndpoints::target).toList()));
    }

    private static ObjectNode target(NacosInstance instance) {
        String host = instance.address().ip();
        ObjectNode target = Json.object();
        target.putArray("targets").add((host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host) + ":"
                + instance.address().port());
        ObjectNode labels = target.putObject("labels").put("__meta_clusterName", instance.address().cluster());
        instance.metadata().forEach((name, value) -> labels.put(INVALID.matcher(name).replaceAll("_"), value));
        return target;
    }
}
