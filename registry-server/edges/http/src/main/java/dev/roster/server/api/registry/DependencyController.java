package dev.roster.server.api.registry;

import dev.roster.api.registry.ServiceDependencies;
import dev.roster.api.registry.ServiceDependency;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.rollout.canary.CallStatistics;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.subscriber.Dependencies;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.RequiresRole;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Reports which applications subscribe to which services, and how often they call them. */
@RestController
final class DependencyController {
    private final Dependencies dependencies;
    private final CallStatistics statistics;

    DependencyController(Dependencies dependencies, CallStatistics statistics) {
        this.statistics = statistics;
        this.dependencies = dependencies;
    }

    @GetMapping("/api/v1/namespaces/{namespace}/dependencies")
    @RequiresRole(Role.READER)
    @Heavy
    ServiceDependencies list(Caller caller, @PathVariable String namespace,
            @RequestParam(required = false) @Nullable String service, @RequestParam(defaultValue = "1000") int limit) {
        Dependencies.Graph graph = dependencies.list(caller, new NamespaceName(namespace),
                service == null ? null : new ServiceName(service), limit);
        CallStatistics.Rates rates = statistics.rates(caller, new NamespaceName(namespace));
        return new ServiceDependencies(namespace,
                graph.streams().stream().map(one -> write(one.getKey(), one.getValue(), graph, rates)).toList(),
                graph.complete() && rates.complete(),
                Stream.concat(graph.unheard().stream(), rates.unheard().stream()).distinct().sorted().toList());
    }

    private static ServiceDependency write(Dependencies.Dependency edge, int streams, Dependencies.Graph graph,
            CallStatistics.Rates rates) {
        CallStatistics.Rate rate = edge.registered()
                ? rates.edges().get(new CallStatistics.Edge(edge.follower(), edge.service()))
                : null;
        return new ServiceDependency(edge.follower(), edge.registered(), edge.service(), streams,
                edge.registered() ? graph.originalNames().get(edge.follower()) : null,
                graph.originalNames().get(edge.service()), rate == null ? null : rate.calls(),
                rate == null ? null : rate.errors());
    }
}
