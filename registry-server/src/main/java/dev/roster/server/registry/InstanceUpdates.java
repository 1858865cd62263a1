package dev.roster.server.registry;

import dev.roster.server.registry.RegistryException.InstanceNotFoundException;
import dev.roster.server.registry.RegistryException.RegistrationContendedException;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Changes what is known of instances that are registered; how long they live stays as it is. */
final class InstanceUpdates {
    private final Store store;

    InstanceUpdates(Store store) {
        this.store = store;
    }

    /**
     * What came of it.
     *
     * @param before the instance before
     * @param after the instance now; the same when there was nothing to change
     */
    record Update(RegisteredInstance before, RegisteredInstance after) {}

    /**
     * Changes an instance. The change is made anew from what is there when another change came first.
     *
     * @param change may throw; returning what it was given changes nothing and writes nothing
     * @throws InstanceNotFoundException if it is not registered (any more)
     * @throws RegistrationContendedException if it was changed by others on every attempt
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
