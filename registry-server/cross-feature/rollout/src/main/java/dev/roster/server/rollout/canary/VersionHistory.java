package dev.roster.server.rollout.canary;

import dev.roster.routing.KnownVersions;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.rollout.routing.CanaryKeys;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The versions of a service that canaries have dealt with. It outlasts plans, so that no change of the routing item gives a
 * rejected version requests again. Its key is apart from the {@link CanaryState}. Immutable.
 */
final class VersionHistory {
    private static final int FORMAT = 1;

    /** Limit (Canaries): Versions of a service whose outcome is remembered. */
    private static final int MAX_VERSIONS = 16;

    /** Oldest first. */
    private final List<Entry> entries;

    /** The names are stored: add, never rename. */
    enum Standing {
        RUNNING, STABLE, REJECTED, REPLACED, ABANDONED
    }

    /** @param ending the state with its verdict; null if it has none */
    record Entry(String version, Standing standing, @Nullable CanaryState ending) {}

    VersionHistory(List<Entry> entries) {
        this.entries = List.copyOf(entries);
    }

    List<Entry> entries() {
        return entries;
    }

    /** Returns the verdict that still holds for a version. */
    Optional<CanaryState> endingOf(String version) {
        return entries.stream().filter(one -> one.version.equals(version) && one.standing != Standing.REPLACED)
                .findFirst().map(Entry::ending);
    }

    Set<String> versions(Standing... standings) {
        return entries.stream().filter(one -> List.of(standings).contains(one.standing)).map(Entry::version)
                .collect(Collectors.toSet());
    }

    /**
     * Accounts for a state. Doing so again changes nothing, so this also catches up with states that 0.2.0 stored without
     * a history.
     *
     * @param state null if the service has no plan
     * @param registered the versions that have instances
     */
    VersionHistory after(@Nullable CanaryState state, Supplier<Set<String>> registered) {
        Map<String, Entry> next = new LinkedHashMap<>();
        for (Entry one : entries) {
            if (one.standing == Standing.RUNNING && (state == null || !state.version().equals(one.version))) {
                if (registered.get().contains(one.version)) {
                    next.put(one.version, new Entry(one.version, Standing.ABANDONED, null));
                }
            } else if (state != null || one.standing != Standing.REPLACED) {
                next.put(one.version, one);
            }
        }
        if (state != null) {
            enter(next, state, registered);
        }
        List<Entry> kept = new ArrayList<>(next.values());
        while (kept.size() > MAX_VERSIONS) {
            kept.remove(
                    kept.stream().filter(one -> one.standing == Standing.REPLACED).findFirst().orElse(kept.getFirst()));
        }
        return new VersionHistory(kept);
    }

    private static void enter(Map<String, Entry> all, CanaryState state, Supplier<Set<String>> registered) {
        Standing standing = switch (state.phase()) {
            case RUNNING -> Standing.RUNNING;
            case PROMOTED -> Standing.STABLE;
            case ROLLED_BACK -> Standing.REJECTED;
        };
        Entry before = all.get(state.version());
        if (before != null && before.standing == standing) {
            return;
        }
        if (before != null && before.standing == Standing.STABLE) {
            all.values().removeIf(one -> one.standing == Standing.REPLACED && one.ending == null);
            all.replaceAll((version,
                    one) -> one.standing == Standing.REPLACED ? new Entry(version, Standing.STABLE, one.ending) : one);
        }
        if (standing == Standing.STABLE) {
            replaceOthers(all, state.version(), registered.get());
        }
        all.remove(state.version());
        all.put(state.version(), new Entry(state.version(), standing, state.isRunning() ? null : state));
    }

    /** Only the version that was stable keeps its verdict, to be stable again if this promotion is taken back. */
    private static void replaceOthers(Map<String, Entry> all, String promoted, Set<String> registered) {
        all.replaceAll((version, one) -> switch (one.standing) {
            case STABLE -> new Entry(version, Standing.REPLACED, one.ending);
            case REPLACED -> new Entry(version, Standing.REPLACED, null);
            case RUNNING, REJECTED, ABANDONED -> one;
        });
        // Otherwise this may be an old promotion by 0.2.0, and the registered versions its successors.
        if (registered.contains(promoted)) {
            registered.stream().sorted().limit(MAX_VERSIONS)
                    .forEach(version -> all.putIfAbsent(version, new Entry(version, Standing.REPLACED, null)));
        }
    }

    VersionHistory without(Set<String> versions) {
        return new VersionHistory(entries.stream().filter(one -> !versions.contains(one.version)).toList());
    }

    /** Returns what callers are told. */
    KnownVersions known(@Nullable CanaryState state) {
        return new KnownVersions(state == null || state.share().percent() == 0 ? null : state.share(),
                versions(Standing.STABLE), versions(Standing.REPLACED, Standing.ABANDONED),
                versions(Standing.REJECTED));
    }

    /** Returns the versions of a service's instances, whether they are healthy or not. */
    static Set<String> registered(ReadView view, ServiceKey service) {
        return RegistryView.withUnhealthy(view).service(service).instances().stream()
                .map(one -> one.labels().versionOrEmpty()).collect(Collectors.toSet());
    }

    static VersionHistory of(ReadView view, ServiceKey service) {
        return view.find(CanaryKeys.history(service)).map(stored -> read(service, stored.value()))
                .orElse(new VersionHistory(List.of()));
    }

    Operation store(ServiceKey service) {
        return entries.isEmpty()
                ? new Operation.DeleteKeys(CanaryKeys.history(service))
                : new Operation.PutKey(CanaryKeys.history(service), write());
    }

    Value write() {
        ValueWriter writer = new ValueWriter(FORMAT).count(entries.size());
        for (Entry one : entries) {
            writer.text(one.version).choice(one.standing).flag(one.ending != null);
            if (one.ending != null) {
                one.ending.write(writer);
            }
        }
        return writer.toValue();
    }

    static VersionHistory read(ServiceKey service, Value value) {
        ValueReader reader = new ValueReader(value, FORMAT);
        List<Entry> entries = new ArrayList<>();
        for (int left = reader.count("versions"); left > 0; left--) {
            entries.add(new Entry(reader.text("version"), reader.choice("standing", Standing.class),
                    reader.flag("ended") ? CanaryState.read(service, 0, reader) : null));
        }
        reader.end();
        return new VersionHistory(entries);
    }
}
