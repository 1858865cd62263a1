package dev.roster.server.registry;

import dev.roster.routing.CanaryShare;
import dev.roster.routing.KnownVersions;
import dev.roster.server.registry.RegisteredService.DefinedService;
import dev.roster.server.registry.name.FreeText;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The entries in a service definition's metadata that give callers the {@link KnownVersions}. Only the server sets them. */
public final class CanaryShareEntry {
    /** The author of a definition that exists only for the entry. */
    public static final String AUTHOR = "(canary)";

    /** The names of the entries. */
    public static final Set<String> NAMES = Set.of(CanaryShare.METADATA, KnownVersions.METADATA);

    private CanaryShareEntry() {}

    /** Returns the precondition of {@link #write}. */
    public static Compare unchanged(ReadView view, ServiceKey service) {
        return Compare.unchanged(view, RegistryKeys.of(service));
    }

    /** Returns the operation that sets the entries; empty if they are up to date, or if the service does not exist. */
    public static Optional<Operation> write(ReadView view, ServiceKey service, KnownVersions known, Instant now) {
        DefinedService before = new RegistryView(view).findDefinition(service)
                .orElse(new DefinedService(service, ServiceDefinition.DEFAULT, AUTHOR, now, 0));
        ServiceDefinition after = with(before.definition(), known);
        if (after.equals(before.definition())
                || view.count(RegistryKeys.all(service)) == 0) {
            return Optional.empty();
        }
        Key key = RegistryKeys.of(service);
        return Optional.of(after.metadata().isEmpty() && before.definedBy().equals(AUTHOR)
                ? new Operation.DeleteKeys(key)
                : new Operation.PutKey(key,
                        ServiceRecord.write(after, before.definedBy(), before.definedAt())));
    }

    /**
     * Returns a user's definition with the stored entry in place of any that they sent. If the canary moves on
     * meanwhile, its driver corrects the entry in the next round.
     */
    static ServiceDefinition keep(ReadView view, ServiceKey service, ServiceDefinition sent) {
        return with(sent, KnownVersions.in(new RegistryView(view).findDefinition(service)
                .map(found -> found.definition().metadata()).orElse(Map.of())));
    }

    /** Returns the operation that removes a user's definition. The entries stay while the service has instances. */
    static Operation removal(ReadView view, ServiceKey service, Instant now) {
        ServiceDefinition left = keep(view, service, ServiceDefinition.DEFAULT);
        return left.metadata().isEmpty() || view.count(RegistryKeys.all(service)) <= 1
                ? new Operation.DeleteKeys(RegistryKeys.of(service))
                : new Operation.PutKey(RegistryKeys.of(service), ServiceRecord.write(left, AUTHOR, now));
    }

    private static ServiceDefinition with(ServiceDefinition definition, KnownVersions known) {
        Map<String, String> metadata = new HashMap<>(definition.metadata());
        metadata.keySet().removeAll(NAMES);
        CanaryShare share = known.share();
        if (share != null) {
            metadata.put(CanaryShare.METADATA, share.text());
        }
        String versions = known.text(FreeText.MAX_VALUE_CHARACTERS);
        if (versions != null) {
            metadata.put(KnownVersions.METADATA, versions);
        }
        return new ServiceDefinition(definition.protectionThreshold(), definition.owner(), definition.persistent(),
                metadata, definition.selectors(), definition.slowStart(), definition.flapping());
    }
}
