package dev.roster.server.api.registry;

import dev.roster.api.registry.ServiceDependencies;
import dev.roster.api.registry.ServiceDependency;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.ServiceName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.subscriber.Dependencies;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.RequiresRole;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Reports which applications subscribe to which services. */
@RestController
final class DependencyController {
    private final Dependencies dependencies;

    DependencyController(Dependencies dependencies) {
        this.dependencies = dependencies;
    }

    @GetMapping("/api/v1/namespaces/{namespace}/dependencies")
    @RequiresRole(Role.READER)
    @Heavy
    ServiceDependencies list(Caller caller, @PathVariable String namespace,
            @RequestParam(required = false) @Nullable String service, @RequestParam(defaultValue = "1000") int limit) {
        Dependencies.Graph graph = dependencies.list(caller, new NamespaceName(namespace),
                service == null ? null : new ServiceName(service), limit);
        return new ServiceDependencies(namespace, graph.streams().stream()
                .map(one -> new ServiceDependency(one.getKey().follower(), one.getKey().registered(),
                        one.getKey().service(), one.getValue(),
                        one.getKey().registered() ? graph.originalNames().get(one.getKey().follower()) : null,
                        graph.originalNames().get(one.getKey().service())))
                .toList(), graph.complete(), graph.unheard());
    }
}
