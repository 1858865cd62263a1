package dev.roster.server.registry;

import dev.roster.routing.CanaryShare;
import dev.roster.server.registry.RegisteredService.DefinedService;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The entry in a service definition's metadata that tells callers the share of a canary. Only the server sets it. */
public final class CanaryShareEntry {
    /** The author of a definition that exists only for the entry. */
    public static final String AUTHOR = "(canary)";

    private static final String NAME = CanaryShare.METADATA;

    private CanaryShareEntry() {}

    /** Returns the precondition of {@link #write}. */
    public static Compare unchanged(ReadView view, ServiceKey service) {
        Key key = RegistryKeys.of(service);
        return view.find(key).map(found -> Compare.modifiedAt(key, found.modified())).orElse(Compare.absent(key));
    }

    /**
     * Returns the operation that sets the entry; empty if it has that value, or if the service does not exist.
     *
     * @param share null to remove it
     */
    public static Optional<Operation> write(ReadView view, ServiceKey service, @Nullable String share, Instant now) {
        DefinedService before = new RegistryView(view).findDefinition(service)
                .orElse(new DefinedService(service, ServiceDefinition.DEFAULT, AUTHOR, now, 0));
        if (Objects.equals(share, before.definition().metadata().get(NAME))
                || view.count(RegistryKeys.all(service)) == 0) {
            return Optional.empty();
        }
        Key key = RegistryKeys.of(service);
        return Optional.of(share == null && before.definedBy().equals(AUTHOR)
                ? new Operation.DeleteKeys(key)
                : new Operation.PutKey(key,
                        ServiceRecord.write(with(before.definition(), share), before.definedBy(), before.definedAt())));
    }

    /**
     * Returns a user's definition with the stored entry in place of any that they sent. If the canary moves on
     * meanwhile, its driver corrects the entry in the next round.
     */
    static ServiceDefinition keep(ReadView view, ServiceKey service, ServiceDefinition sent) {
        return with(sent, new RegistryView(view).findDefinition(service)
                .map(found -> found.definition().metadata().get(NAME)).orElse(null));
    }

    private static ServiceDefinition with(ServiceDefinition definition, @Nullable String share) {
        Map<String, String> metadata = new HashMap<>(definition.metadata());
        metadata.compute(NAME, (_, _) -> share);
        return new ServiceDefinition(definition.protectionThreshold(), definition.owner(), definition.persistent(),
                metadata, definition.selectors(), definition.slowStart(), definition.flapping());
    }
}
