package dev.roster.server.agent.services;

import dev.roster.api.registry.CheckRegistration;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.api.registry.InstanceStatus;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.InstanceKey;
import java.time.Duration;
import java.util.List;

/**
 * An instance on this host. Rejects what the servers would reject, with {@code InvalidArgumentException}.
 *
 * @param ttl how long the instance and the results of its checks outlive the agent
 */
record Definition(InstanceKey key, Endpoint endpoint, Traits traits, InstanceStatus status, Duration ttl,
        List<LocalCheck> checks) {
    Definition {
        checks = List.copyOf(checks);
        CheckMethod anyMethod = new CheckMethod.Report(Registration.DEFAULT_TTL);
        var _ = new Registration(endpoint, ttl, dev.roster.server.registry.instance.InstanceStatus.UP, traits,
                checks.stream().map(check -> new Check(check.id(), anyMethod, CheckStatus.CRITICAL, null)).toList());
    }

    /** Checks are registered as TTL checks, identically each time, so the servers keep their results. */
    InstanceRegistration registration() {
        return new InstanceRegistration(endpoint.host(), endpoint.port(), endpoint.secure(), endpoint.ports(), null,
                ttl, status,
                traits.zone(), traits.cluster(), traits.version(), List.copyOf(traits.tags()), traits.weight(),
                traits.metadata(),
                checks.stream()
                        .map(check -> new CheckRegistration(check.id().value(), ttl, null, null, null, null, null, null,
                                null, null, null))
                        .toList());
    }
}
