package dev.roster.server.rollout.canary;

import dev.roster.api.canary.CanaryPhase;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.rollout.routing.CanaryKeys;
import dev.roster.server.store.BackupAmendment;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Keeps versions rolled back when an earlier backup is restored, since their instances do not go back with it. */
public final class KeptRollbacks implements BackupAmendment {
    @Override
    public boolean reads(Key key) {
        return CanaryState.ALL.contains(key) || CanaryKeys.HISTORIES.contains(key);
    }

    @Override
    public List<Operation> amend(NavigableMap<Key, KeyValue> backup, Revision taken, ReadView present,
            Revision amended) {
        return present.read(CanaryKeys.HISTORIES, Integer.MAX_VALUE).keys().stream().map(KeyValue::key)
                .flatMap(key -> BackupAmendment
                        .unlessDamaged(key, () -> keep(CanaryKeys.serviceOf(key), backup, present)).stream())
                .toList();
    }

    private static List<Operation> keep(ServiceKey service, Map<Key, KeyValue> backup, ReadView present) {
        Supplier<Set<String>> registered = () -> VersionHistory.registered(present, service);
        Optional<CanaryState> state = Optional.ofNullable(backup.get(CanaryState.key(service))).map(CanaryState::read);
        VersionHistory history = Optional.ofNullable(backup.get(CanaryKeys.history(service)))
                .map(stored -> VersionHistory.read(service, stored.value())).orElse(new VersionHistory(List.of()))
                .after(state.orElse(null), registered);
        Set<String> known = history.versions(VersionHistory.Standing.REJECTED);
        List<CanaryState> rollbacks = VersionHistory.of(present, service).entries().stream()
                .flatMap(one -> Stream.ofNullable(one.ending()))
                .filter(one -> one.phase() == CanaryPhase.ROLLED_BACK && !known.contains(one.version())).toList();
        List<Operation> kept = new ArrayList<>();
        for (CanaryState rollback : rollbacks) {
            if (state.filter(one -> one.version().equals(rollback.version())).isPresent()) {
                state = Optional.of(rollback);
                kept.add(new PutKey(CanaryState.key(service), rollback.write()));
                CanaryState.find(present, service).filter(now -> now.version().equals(rollback.version()))
                        .flatMap(now -> RollbackCause.of(present, now))
                        .ifPresent(
                                cause -> kept.add(new PutKey(RollbackCause.key(service), RollbackCause.write(cause))));
            }
            history = history.after(rollback, registered).after(state.orElse(null), registered);
            kept.add(new PutKey(CanaryKeys.history(service), history.write()));
        }
        return kept;
    }
}
