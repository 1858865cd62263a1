package dev.roster.server.config.reference;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.secret.ReferenceReader;
import dev.roster.server.config.secret.ReferenceValues;
import dev.roster.server.config.secret.ReferenceValues.Entry;
import dev.roster.server.config.secret.SecretException;
import dev.roster.server.config.secret.SecretPlace;
import dev.roster.server.config.secret.SecretReference;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Puts the values that were rotated since a backup into it. A restore does not change the secret store, so the backup's
 * passwords no longer work.
 */
public final class NewerValues {

    private final SecretVault vault;
    private final ReadView backup;
    private final ReadView present;
    private final Map<NamespaceName, Namespace> namespaces = new HashMap<>();

    /** An item's value of a reference. */
    private record Copy(ReferenceValues holder, Instant readAt) {}

    public NewerValues(SecretVault vault, ReadView backup, ReadView present) {
        this.vault = vault;
        this.backup = backup;
        this.present = present;
    }

    /**
     * Returns what gives an item of the backup its newer values.
     *
     * @param taken the revision of the backup
     * @throws SecretException if they cannot be decrypted, as when the restore is the repair for a lost key
     */
    public List<Operation> of(KeyValue stored, Revision taken) {
        ReferenceValues old = ReferenceValues.read(stored);
        return namespaces.computeIfAbsent(old.place().namespace(), Namespace::new).amend(old, taken)
                .map(ReferenceValues::store).stream().toList();
    }

    private final class Namespace {

        /** The backup's stores that still name the same secrets. */
        private final Map<String, StoreBinding> stores = new HashMap<>();
        private final Map<SecretReference, Copy> newest = new HashMap<>();

        Namespace(NamespaceName name) {
            for (StoreBinding binding : StoreBinding.all(present, ReferenceReader.storeKeys(name))) {
                backup.find(binding.key()).map(StoreBinding::read).filter(binding::readsAlike)
                        .ifPresent(old -> stores.put(old.name(), old));
            }
            for (ReferenceValues values : ReferenceValues.all(present, name)) {
                copies(values).forEach((reference, copy) -> newest.merge(reference, copy,
                        (one, other) -> one.readAt.isAfter(other.readAt) ? one : other));
            }
        }

        Optional<ReferenceValues> amend(ReferenceValues old, Revision taken) {
            ReferenceValues own = ReferenceValues.of(present, old.place());
            Map<SecretReference, Copy> newer = newer(old, copies(own));
            Map<SecretPlace, Map<String, String>> opened = new HashMap<>();
            Map<SecretReference, String> values = new HashMap<>();
            List<Instant> times = new ArrayList<>(newer.values().stream().map(Copy::readAt).toList());
            // Roster's own store has stayed as it is at present, unless this is another cluster's backup.
            old.resolved().forEach(reference -> OwnSecret.find(backup, old.place().namespace(), reference)
                    .filter(secret -> secret.reaches(old.place().item())
                            && secret.equals(OwnSecret.of(present, secret.name())))
                    .ifPresent(secret -> {
                        secret.lastValue(vault, reference.field())
                                .ifPresent(value -> values.put(reference, value));
                        times.add(secret.changedAt());
                    }));
            if (times.isEmpty()) {
                return Optional.empty();
            }
            newer.forEach((reference, copy) -> values.put(reference, Objects.requireNonNull(opened
                    .computeIfAbsent(copy.holder.place(), _ -> copy.holder.open(vault)).get(reference.toString()))));
            // With the revision that they have, clients see no change, and none is restarted.
            long rotated = own.rotated() > taken.value() && own.resolved().containsAll(old.resolved())
                    ? own.rotated()
                    : backup.revision().value();
            Instant readAt = Collections.max(times);
            return old.updated(vault.ofBackup(old.place().namespace(), backup), present, values, _ -> false, readAt,
                    new ArrayList<>()).filter(next -> !next.equals(old))
                    .map(next -> new ReferenceValues(next.place(), rotated, next.entries(), next.sealed()));
        }

        /** An item that no longer has a reference takes its value from another, if a poll would allow it. */
        private Map<SecretReference, Copy> newer(ReferenceValues old, Map<SecretReference, Copy> own) {
            Map<SecretReference, Copy> newer = new HashMap<>();
            for (Entry entry : old.entries()) {
                SecretReference reference = entry.reference();
                StoreBinding store = stores.get(reference.store());
                if (store != null) {
                    Copy copy = own.containsKey(reference) || !store.allows(old.place().item(), reference)
                            ? own.get(reference)
                            : newest.get(reference);
                    if (copy != null && (entry.changedAt() == null || copy.readAt.isAfter(entry.changedAt()))) {
                        newer.put(reference, copy);
                    }
                }
            }
            return newer;
        }

        private static Map<SecretReference, Copy> copies(ReferenceValues values) {
            Map<SecretReference, Copy> copies = new HashMap<>();
            values.entries().forEach(entry -> Optional.ofNullable(entry.changedAt())
                    .ifPresent(at -> copies.put(entry.reference(), new Copy(values, at))));
            return copies;
        }
    }
}
