package dev.roster.server.api.registry;

import dev.roster.api.registry.ServiceHistory;
import dev.roster.server.api.wire.RegistryRecords;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.health.InstanceHistory;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.RequiresRole;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** What happened to the instances of a service. */
@RestController
final class ServiceHistoryController {
    private final InstanceHistory history;

    ServiceHistoryController(InstanceHistory history) {
        this.history = history;
    }

    @GetMapping("/api/v1/namespaces/{namespace}/services/{service}/history")
    @RequiresRole(Role.READER)
    ServiceHistory get(Caller caller, @PathVariable String namespace, @PathVariable String service) {
        ServiceKey key = new ServiceKey(new NamespaceName(namespace), new ServiceName(service));
        InstanceHistory.Remembered known = history.of(caller, key);
        return new ServiceHistory(key.namespace().value(), key.name().value(), known.since(),
                known.changes().stream().map(RegistryRecords::change).toList());
    }
}
