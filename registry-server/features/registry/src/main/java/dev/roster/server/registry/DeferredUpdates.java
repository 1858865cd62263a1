package dev.roster.server.registry;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Updates that arrived before their instance, as when a deployment script disables an instance and then starts it.
 * Their text belongs to the protocol that wrote them. Thread-safe; writes block on the store.
 */
public final class DeferredUpdates {
    static final Duration LIFETIME = Duration.ofMinutes(5);
    static final int MAX_UPDATES = 1000;

    private static final int MAX_CHARACTERS = 8192;
    private static final int MAX_DELETIONS = 100;
    private static final int VERSION = 1;

    private final Store store;
    private final InstantSource clock;

    DeferredUpdates(Store store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    /**
     * Stores an update in place of an earlier one, and deletes some expired ones.
     *
     * @return false if the service is not known, the instance is registered, or too many wait
     */
    public boolean put(Caller caller, InstanceKey instance, String update) {
        caller.require(Role.APPLICATION, instance.service().place());
        if (update.length() > MAX_CHARACTERS) {
            throw new InvalidArgumentException("metadata", update.length() + " characters",
                    "at most " + MAX_CHARACTERS + " characters for an instance that is not registered");
        }
        ReadView view = store.view();
        List<KeyValue> all = view.read(RegistryKeys.deferred(), MAX_UPDATES).keys();
        Key key = RegistryKeys.deferred(instance);
        List<Operation> operations = new ArrayList<>();
        all.stream().filter(stored -> !stored.key().equals(key) && read(stored).isEmpty())
                .limit(MAX_DELETIONS).forEach(stored -> operations.add(Txn
                        .when(List.of(Compare.valueIs(stored.key(), stored.value())), new DeleteKeys(stored.key()))));
        boolean known = view.find(RegistryKeys.known(instance.service())).isPresent()
                || view.count(RegistryKeys.all(instance.service())) > 0;
        if (!known || (all.size() - operations.size() == MAX_UPDATES && view.find(key).isEmpty())) {
            return false;
        }
        operations.add(new PutKey(key, new ValueWriter(VERSION).instant(clock.instant()).text(update).toValue()));
        return Outcome
                .await(store.commit(new Txn(List.of(Compare.absent(RegistryKeys.of(instance))), operations, List.of())))
                .succeeded();
    }

    /** Returns the update that waits for an instance, from the local replica. Checks no access. */
    public Optional<String> find(InstanceKey instance) {
        return store.view().find(RegistryKeys.deferred(instance)).flatMap(this::read);
    }

    /** Deletes an update once its instance has registered. Checks no access. */
    public void remove(InstanceKey instance) {
        Outcome.await(store.commit(Txn.of(new DeleteKeys(RegistryKeys.deferred(instance)))));
    }

    private Optional<String> read(KeyValue stored) {
        ValueReader reader = new ValueReader(stored.value(), VERSION);
        return clock.instant().isBefore(reader.instant("at").plus(LIFETIME))
                ? Optional.of(reader.text("update"))
                : Optional.empty();
    }
}
