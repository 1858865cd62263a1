package dev.roster.server.registry;

import dev.roster.server.registry.RegistryException.InstanceNotFoundException;
import dev.roster.server.registry.RegistryException.RegistrationContendedException;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Updates registered instances without touching their leases. */
final class InstanceUpdates {
    private final Store store;

    InstanceUpdates(Store store) {
        this.store = store;
    }

    /**
     * The result of an update.
     *
     * @param before the instance before
     * @param after the instance now; the same when there was nothing to change
     */
    record Update(RegisteredInstance before, RegisteredInstance after) {}

    /**
     * Updates an instance, reapplying the change to the current state after a conflict.
     *
     * @param change may throw; if it returns its argument, nothing is written
     * @throws InstanceNotFoundException if it is not registered
     * @throws RegistrationContendedException if every attempt lost to a concurrent change
     */
    Update update(InstanceKey instance, UnaryOperator<RegisteredInstance> change) {
        List<Update> attempts = new ArrayList<>();
        GuardedWrite.Changed changed = GuardedWrite.change(store, instance, seen -> {
            RegisteredInstance before = InstanceRecord.read(seen);
            RegisteredInstance after = change.apply(before);
            attempts.add(new Update(before, after));
            return after.equals(before)
                    ? null
                    : UpdateKey.keepingLease(RegistryKeys.of(instance), InstanceRecord.write(after));
        });
        Update last = attempts.getLast();
        Revision revision = changed.revision();
        return revision == null ? last : new Update(last.before, last.after.at(revision.value()));
    }
}
