package dev.roster.server.agent.dns;

import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceOrigin;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.ConsulTraits;
import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.OperatorOverrides;
import dev.roster.server.registry.Origin;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegisteredService;
import dev.roster.server.registry.RegisteredService.DefinedService;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.ServiceDefinition;
import dev.roster.server.registry.Stability;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Converts API responses to registry records, with the fields that DNS needs and the effective status and weight. */
final class RecordConverter {
    private RecordConverter() {}

    static RegisteredService of(ServiceInstances told) {
        ServiceKey key = new ServiceKey(new NamespaceName(told.namespace()), new ServiceName(told.service()));
        var definition = told.definition();
        DefinedService defined = definition == null
                ? null
                : new DefinedService(key,
                        new ServiceDefinition(definition.protectionThreshold(), null, definition.persistent(), Map.of(),
                                Map.of()),
                        definition.definedBy(), definition.definedAt(), definition.revision());
        return new RegisteredService(key, told.revision(), defined,
                told.instances().stream().map(one -> instance(key, one)).toList());
    }

    private static RegisteredInstance instance(ServiceKey service, Instance told) {
        Registration registration = new Registration(new Endpoint(told.host(), told.port(), told.secure(), Map.of()),
                null,
                InstanceStatus.valueOf(told.status().name()),
                new Traits(null, null, null, told.tags(), told.weight(), Map.of()), List.of(),
                origin(told.origin()));
        return new RegisteredInstance(new InstanceKey(service, new InstanceId(told.id())), registration, List.of(),
                OperatorOverrides.NONE,
                told.registeredAt(), told.statusSince(), told.statusSince(), Stability.STEADY, told.revision());
    }

    private static @Nullable Origin origin(@Nullable InstanceOrigin told) {
        if (told == null) {
            return null;
        }
        String node = told.details().get(ConsulTraits.NODE);
        return new Origin(told.protocol(),
                new ForeignRegistration(told.service(), told.id(), told.host(), told.port(), told.tags(), Map.of()),
                told.details(), node == null ? Set.of() : Set.of(ConsulTraits.nodeAlias(node)));
    }
}
