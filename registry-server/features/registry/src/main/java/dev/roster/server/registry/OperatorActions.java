package dev.roster.server.registry;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.RegistryException.InstanceNotFoundException;
import dev.roster.server.registry.RegistryException.RegistrationContendedException;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lets operators override the status, weight or metadata of instances, or remove them, singly or by filter.
 * Thread-safe; blocks on the store.
 */
public final class OperatorActions {

    /** Limit (Service discovery): Instances changed by one bulk action. */
    public static final int MAX_INSTANCES = 10_000;

    private final Store store;
    private final InstanceChanges changes;

    /**
     * Creates the service.
     *
     * @param clock timestamps status changes
     */
    public OperatorActions(Store store, InstantSource clock) {
        this.store = store;
        this.changes = new InstanceChanges(store, clock);
    }

    /**
     * A change of an instance.
     *
     * @param before the instance before
     * @param after the instance after it, null if it was removed; has the revision of the change, or the old one in a
     *     preview
     */
    public record Change(RegisteredInstance before, @Nullable RegisteredInstance after) {}

    /**
     * Changes of instances.
     *
     * @param revision the store revision that includes them, or that a preview read
     * @param changes ordered by service and id; without unaffected instances
     */
    public record Changes(long revision, List<Change> changes) {
        public Changes {
            changes = List.copyOf(changes);
        }
    }

    /**
     * Applies an action to one instance.
     *
     * @return at most one change; none if the action has no effect
     * @throws InstanceNotFoundException if it is not registered
     */
    public Changes apply(Caller caller, InstanceKey instance, InstanceAction action) {
        caller.require(Role.EDITOR, instance.service().place());
        ReadView view = Outcome.await(store.linearizableView());
        RegisteredInstance present = RegistryView.withUnhealthy(view).findInstance(instance)
                .orElseThrow(() -> new InstanceNotFoundException(instance));
        return changes.apply(view.revision().value(), List.of(present), InstanceFilter.EVERY, action);
    }

    /**
     * Dry run of an action on all matching instances of a namespace.
     *
     * @throws InvalidArgumentException if the filter chooses more than {@value #MAX_INSTANCES}
     */
    public Changes preview(Caller caller, NamespaceName namespace, InstanceFilter filter, InstanceAction action) {
        caller.requireSomewhere(Role.EDITOR, namespace, Kind.SERVICES);
        ReadView view = Outcome.await(store.linearizableView());
        return new Changes(view.revision().value(), changes.plan(chosen(caller, view, namespace, filter), action));
    }

    /**
     * Applies an action to all matching instances of a namespace, in atomic batches of up to
     * {@value InstanceChanges#MAX_TOGETHER}. An instance that changed meanwhile is re-read, and skipped if it no longer
     * matches.
     *
     * @throws InvalidArgumentException if the filter chooses more than {@value #MAX_INSTANCES}
     * @throws RegistrationContendedException if every attempt lost to a concurrent change; earlier batches stay applied
     */
    public Changes applyToAll(Caller caller, NamespaceName namespace, InstanceFilter filter, InstanceAction action) {
        caller.requireSomewhere(Role.EDITOR, namespace, Kind.SERVICES);
        ReadView view = Outcome.await(store.linearizableView());
        return changes.apply(view.revision().value(), chosen(caller, view, namespace, filter), filter, action);
    }

    private static List<RegisteredInstance> chosen(Caller caller, ReadView view, NamespaceName namespace,
            InstanceFilter filter) {
        if (filter instanceof InstanceFilter.Listed listed) {
            caller.require(Role.EDITOR, listed.service().place());
            RegistryView registry = RegistryView.withUnhealthy(view);
            return listed.ids().stream().sorted()
                    .map(id -> registry.findInstance(new InstanceKey(listed.service(), id)))
                    .flatMap(Optional::stream).filter(listed::matches).toList();
        }
        List<RegisteredInstance> chosen = RegistryView.withUnhealthy(view).instances(namespace,
                instance -> filter.matches(instance)
                        && caller.may(Role.EDITOR, instance.key().service().place()),
                MAX_INSTANCES + 1);
        if (chosen.size() > MAX_INSTANCES) {
            throw new InvalidArgumentException("filter", "more than " + MAX_INSTANCES + " instances",
                    "at most " + MAX_INSTANCES + " instances; choose fewer");
        }
        return chosen;
    }
}
