package dev.roster.server.registry.index;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.name.ForeignNames;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The registry of a namespace at one revision, without the services that the caller may not read. Immutable. Names may
 * be in any case and in a client's spelling; permissions are checked on the service that is found.
 *
 * <p>A last-change revision is an upper bound, and at least 1. It is later than the real one if the index was built
 * after the change.
 */
public final class RegistrySnapshot {
    private final IndexState state;
    private final Caller caller;
    private final boolean showsAll;
    private final long takenAtNanos;

    RegistrySnapshot(IndexState state, NamespaceName namespace, Caller caller, long takenAtNanos) {
        this.state = state;
        this.caller = caller;
        this.showsAll = caller.may(Role.READER, AccessScope.every(Kind.SERVICES, namespace));
        this.takenAtNanos = takenAtNanos;
    }

    /** Returns the store revision that is shown. The store may be further on by changes of other things. */
    public long revision() {
        return state.revision();
    }

    /** Returns the revision of the last change in the namespace. */
    public long changedAt() {
        return Math.max(1, state.changedAt());
    }

    /** Returns the revision of the last change of the services of a name, also if there are none. */
    public long changedAt(String service) {
        return Math.max(1, state.changedAt(service, this::shows));
    }

    /** Returns the revision of the last change of which services there are, which have instances, or which tags they have. */
    public long catalogChangedAt() {
        return Math.max(1, state.catalogChangedAt());
    }

    /** Returns whether the caller may read every service, so that responses can be shared among such callers. */
    public boolean showsAll() {
        return showsAll;
    }

    /** Returns the services, ordered by their names in lower case. */
    public List<IndexedService> services() {
        return state.services().values().stream().filter(service -> shows(service.key())).toList();
    }

    /** Returns the services of a name in any case, upper case first. */
    public List<IndexedService> named(String name) {
        return state.named(name).filter(service -> shows(service.key())).toList();
    }

    /**
     * Returns the service with exactly this name, else the lower-case one, else the first. Permissions are checked
     * afterwards, so that a caller who may not read {@code orders} is not sent to another team's {@code Orders}.
     */
    public Optional<IndexedService> find(String name) {
        String exact = ForeignNames.service(name).value();
        List<IndexedService> all = state.named(exact).toList();
        return spelled(all, exact).or(() -> spelled(all, ForeignNames.fold(exact))).or(() -> all.stream().findFirst())
                .filter(service -> shows(service.key()));
    }

    /** Returns an instance, if it is registered. */
    public Optional<RegisteredInstance> findInstance(InstanceKey key) {
        return state.findInstance(key).filter(_ -> shows(key.service()));
    }

    /** Returns the instances whose origin has this protocol and exactly this alias, ordered by service and id. */
    public List<RegisteredInstance> withAlias(String protocol, String alias) {
        return state.withAlias(protocol, alias).stream().flatMap(key -> findInstance(key).stream()).toList();
    }

    /** Returns the instances on a host, ordered by service and id. */
    public List<RegisteredInstance> onHost(String host) {
        return withAlias(IndexState.HOSTS, ForeignNames.fold(ForeignNames.host(host)));
    }

    /**
     * Returns the changes of instances that this member has learnt of lately, the oldest first.
     *
     * @param time how far to look back; changes are kept for five minutes
     * @return empty if some may be missing: the index is younger, or there were too many
     */
    public Optional<List<RecentChange>> changesWithin(Duration time) {
        return state.window().after(takenAtNanos - time.toNanos())
                .map(changes -> changes.stream().filter(change -> shows(change.instance().key().service())).toList());
    }

    boolean shows(ServiceKey service) {
        return showsAll || caller.may(Role.READER, service.place());
    }

    private static Optional<IndexedService> spelled(List<IndexedService> services, String name) {
        return services.stream().filter(service -> service.key().name().value().equals(name)).findFirst();
    }
}
