package dev.roster.server.registry;

import dev.roster.server.registry.name.ServiceKey;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A service at one revision.
 *
 * @param key which one
 * @param revision the store revision of this view
 * @param defined its definition, null if it has none
 * @param instances ordered by id
 */
public record RegisteredService(ServiceKey key, long revision, @Nullable DefinedService defined,
        List<RegisteredInstance> instances) {
    public RegisteredService {
        instances = List.copyOf(instances);
    }

    /** Returns whether there is such a service: it is defined, or has an instance. */
    public boolean exists() {
        return defined != null || !instances.isEmpty();
    }

    /** Returns it as {@linkplain RegisteredInstance#forCallers lookups show it}. */
    public RegisteredService forCallers() {
        return new RegisteredService(key, revision, defined,
                instances.stream().map(RegisteredInstance::forCallers).toList());
    }

    /** Returns the state of the protection threshold. */
    public Protection protection() {
        return Protection.of(definition(), instances);
    }

    /**
     * Returns a tag that identifies this state of the service: its latest revision and its number of keys. Revisions
     * are never reused, so two states with the same latest revision differ only by removals, and thus in number.
     */
    public String tag() {
        long latest = instances.stream().mapToLong(RegisteredInstance::revision).max().orElse(0);
        DefinedService whole = defined;
        return whole == null
                ? latest + "-" + instances.size()
                : Math.max(latest, whole.revision()) + "-" + (instances.size() + 1);
    }

    /** Returns its definition, or the default one. */
    public ServiceDefinition definition() {
        return defined == null ? ServiceDefinition.DEFAULT : defined.definition();
    }

    /**
     * The definition of a service as the registry holds it.
     *
     * @param key which service
     * @param definition the definition
     * @param definedBy name of the user who defined it
     * @param definedAt when, by the receiving member's clock
     * @param revision store revision of the definition
     */
    public record DefinedService(ServiceKey key, ServiceDefinition definition, String definedBy, Instant definedAt,
            long revision) {}

}
