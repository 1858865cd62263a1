package dev.roster.server.registry;

import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Value;
import java.util.List;

/** A service as the store holds it, for removing it as a whole and bringing its definition back. Checks no access. */
public record StoredService(ServiceKey key) {
    /** Returns the ranges of its definition, its instances and their state. */
    public List<KeyRange> ranges() {
        return RegistryKeys.everything(key);
    }

    /** Returns its stored definition; empty if it has none. */
    public Value definition(ReadView view) {
        return view.find(RegistryKeys.of(key)).map(KeyValue::value).orElse(Value.EMPTY);
    }

    /** Decodes a result of {@link #definition}. */
    public ServiceDefinition read(Value definition) {
        Revision any = new Revision(1);
        return ServiceRecord.read(new KeyValue(RegistryKeys.of(key), definition, any, any, 1, LeaseId.NONE))
                .definition();
    }
}
