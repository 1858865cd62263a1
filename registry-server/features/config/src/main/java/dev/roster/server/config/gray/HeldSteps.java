package dev.roster.server.config.gray;

import dev.roster.server.config.delivery.Adoption.Count;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the steps that were held because their clients had not tried the version. Silence no longer advances such
 * a step, since its client may have crashed on the new value, and its bake time counts from the trial. Thread-safe;
 * writes block on the store.
 *
 * <p>The keys are {@code config/held-steps/<namespace>/<item>/<version>/<step>}. They
 * are stored so that a new leader knows them too.
 */
final class HeldSteps {
    private static final int VERSION = 1;
    private static final String KEYS = "config/held-steps/";
    private static final int MAX_DELETIONS = 100;

    private final Store store;
    private final DeliveryReports reports;

    /** @param triedSince since when enough clients run with the version, null while they do not */
    private record Hold(@Nullable Instant triedSince) {}

    HeldSteps(Store store, DeliveryReports reports) {
        this.reports = reports;
        this.store = store;
    }

    /** Returns whether too few clients have tried the version for an automatic step. */
    boolean lacksClients(GrayRelease release, Count count) {
        if (release.audience() != null && count.states().untriedByOverride() > 0
                && count.states().untriedByRestart() == 0
                && new Overrides(reports, release).holdForAllClients()) {
            // Editing a default that a profile overrides is an everyday change, which no client could ever try.
            return false;
        }
        return !release.plan().isMetBy(count) || (count.tried() == 0 && find(release).isPresent());
    }

    /** Returns when the bake time of the current step began. */
    Instant bakingSince(GrayRelease release) {
        return find(release).map(Hold::triedSince).filter(release.stepSince()::isBefore).orElse(release.stepSince());
    }

    /** Returns when the bake time of the current step ends. */
    Instant baked(GrayRelease release) {
        return bakingSince(release).plus(release.bake());
    }

    /** Records that the current step is held, or that enough clients have now tried its version. */
    void update(GrayRelease release, Count count, Instant now) {
        Hold hold = find(release).orElse(null);
        boolean lacksClients = lacksClients(release, count);
        if (hold == null ? lacksClients && count.states().untried() > 0 : lacksClients != (hold.triedSince == null)) {
            commit(List.of(new PutKey(key(release),
                    new ValueWriter(VERSION).optionalInstant(lacksClients ? null : now).toValue())));
        }
    }

    /** Deletes the records of all steps but the current ones of these releases, some at a time. */
    void retain(List<GrayRelease> running) {
        Set<Key> current = running.stream().map(HeldSteps::key).collect(Collectors.toSet());
        List<Operation> deletions = store.view().read(KeyRange.prefix(KEYS), current.size() + MAX_DELETIONS).keys()
                .stream().map(KeyValue::key).filter(key -> !current.contains(key)).limit(MAX_DELETIONS)
                .<Operation>map(DeleteKeys::new).toList();
        if (!deletions.isEmpty()) {
            commit(deletions);
        }
    }

    private Optional<Hold> find(GrayRelease release) {
        return store.view().find(key(release)).filter(_ -> release.isActive())
                .map(found -> new Hold(new ValueReader(found.value(), VERSION).optionalInstant("triedSince")));
    }

    private void commit(List<Operation> operations) {
        Outcome.await(store.commit(new Txn(List.of(), operations, List.of())));
    }

    private static Key key(GrayRelease release) {
        return Key.of(KEYS + release.item() + '/' + release.version() + '/' + release.step());
    }
}
