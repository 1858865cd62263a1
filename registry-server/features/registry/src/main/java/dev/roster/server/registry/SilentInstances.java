package dev.roster.server.registry;

import dev.roster.server.registry.RegisteredInstance.Fallback;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.Key;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the instances that only self-preservation keeps. The leader knows their leases only in its memory, so the
 * instances are marked in the store: for lookups, and for the next leader. Not thread-safe.
 */
final class SilentInstances {

    private final Store store;
    private final HeldLeases held;
    private final Map<InstanceKey, Instant> marked = new HashMap<>();
    private Set<InstanceKey> silent = Set.of();
    private long knownAt;

    SilentInstances(Store store, HeldLeases held) {
        this.store = store;
        this.held = held;
    }

    /** Records the stored mark of an instance; null for none. */
    void note(InstanceKey key, @Nullable Instant silentSince) {
        marked.compute(key, (_, _) -> silentSince);
    }

    void reset() {
        marked.clear();
        silent = Set.of();
    }

    /** Asks which instances are silent now, and returns the services whose marks are out of date. */
    Set<ServiceKey> refresh(ReadView view, Instant now) {
        Set<InstanceKey> found = new HashSet<>();
        Set<LeaseId> leases = new HashSet<>();
        RegistryView registry = RegistryView.withUnhealthy(view);
        marked.keySet().forEach(key -> registry.findInstance(key).ifPresent(instance -> {
            for (Key leased : leasedKeys(instance)) {
                // A report that has expired is no sign of life, although its check is not critical yet.
                view.find(leased).ifPresentOrElse(stored -> leases.add(stored.lease()), () -> found.add(key));
            }
        }));
        leases.remove(LeaseId.NONE);
        Instant oldest = marked.values().stream().min(Comparator.naturalOrder()).orElse(now);
        held.find(leases, Duration.between(oldest, now)).stream().flatMap(lease -> store.keysOf(lease).stream())
                .flatMap(SilentInstances::owner).forEach(found::add);
        silent = found;
        knownAt = view.revision().value();
        return Stream.concat(found.stream(), marked.keySet().stream())
                .filter(key -> found.contains(key) != marked.containsKey(key)).map(InstanceKey::service)
                .collect(Collectors.toSet());
    }

    private static List<Key> leasedKeys(RegisteredInstance instance) {
        return Stream.concat(Stream.of(RegistryKeys.of(instance)), instance.checks().stream()
                .filter(state -> state.check().method() instanceof CheckMethod.Report
                        && state.status() != CheckStatus.CRITICAL)
                .map(state -> RegistryKeys.of(instance.key(), state.check().id()))).toList();
    }

    private static Stream<InstanceKey> owner(Key key) {
        if (RegistryKeys.reports().contains(key)) {
            return Stream.of(RegistryKeys.reporter(key));
        }
        return RegistryKeys.isUnhealthy(key) || RegistryKeys.all().contains(key)
                ? Stream.of(RegistryKeys.read(key))
                : Stream.of();
    }

    /** Returns an instance with the mark that it should have. One that has changed since the last refresh has to wait. */
    RegisteredInstance marked(RegisteredInstance instance, Instant now) {
        boolean isSilent = silent.contains(instance.key());
        return isSilent == instance.isSilent() || instance.revision() > knownAt
                ? instance
                : instance.with(new Fallback(instance.fallback().lastResort(), isSilent ? now : null), now);
    }
}
