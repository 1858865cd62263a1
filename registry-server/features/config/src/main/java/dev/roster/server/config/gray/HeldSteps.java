package dev.roster.server.config.gray;

import dev.roster.server.config.ConfigView;
import dev.roster.server.config.delivery.Adoption.Count;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.delivery.ItemSubscribers;
import dev.roster.server.config.gray.Trial.Evidence;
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
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the steps that have clients which can report, and since when those run with the version. Silence never advances
 * such a step, since the new value may have stopped its clients, and its bake time counts from the trial. Thread-safe;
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

    Trial trial(GrayRelease release) {
        ItemSubscribers clients = reports.subscribers(release.item());
        Optional<Hold> hold = find(release);
        Instant since = bakingSince(release, hold);
        return new Trial(release, clients,
                evidence(release, clients, hold.isPresent() || hadClients(release), since.plus(release.bake())), since);
    }

    /** The only client may stop between the beginning of a step and the first look at it. */
    private static boolean hadClients(GrayRelease release) {
        Audience audience = release.audience();
        return (audience != null && audience.known() > 0)
                || release.timeline().stream().anyMatch(event -> event.count().tried() > 0);
    }

    /** Returns the operation that holds the first step of a release without an audience, if clients can report on it. */
    Optional<Operation> atStart(GrayRelease release) {
        return release.audience() == null && release.plan().automatic()
                && reports.subscribers(release.item()).canReport()
                        ? Optional
                                .of(new PutKey(key(release), new ValueWriter(VERSION).optionalInstant(null).toValue()))
                        : Optional.empty();
    }

    private Evidence evidence(GrayRelease release, ItemSubscribers clients, boolean hadClients, Instant baked) {
        long version = release.version();
        Count count = clients.of(version);
        int needed = Math.max(release.plan().minClients(), hadClients || clients.canReport() ? 1 : 0);
        if (needed == 0) {
            return Evidence.IMPOSSIBLE;
        }
        if (count.states().untriedByOverride() > 0 && count.states().untriedByRestart() == 0
                && new ConfigView(store.view()).isRollingOut(release.item())
                && new Overrides(reports, release).holdForAllClients()) {
            // Editing a default that a profile overrides is an everyday change, which no client could ever try.
            return Evidence.CONFIRMED;
        }
        if (count.tried() < needed || Trial.awaitsRestart(clients, version)) {
            return Evidence.MISSING;
        }
        return clients.alive().stream()
                .anyMatch(one -> one.report().hasTried(version) && !one.reportedAt().isBefore(baked))
                        ? Evidence.CONFIRMED
                        : Evidence.PENDING;
    }

    /** Returns when the bake time of the current step began. */
    Instant bakingSince(GrayRelease release) {
        return bakingSince(release, find(release));
    }

    private static Instant bakingSince(GrayRelease release, Optional<Hold> hold) {
        return hold.map(Hold::triedSince).filter(release.stepSince()::isBefore).orElse(release.stepSince());
    }

    /**
     * Returns the operation that records a change of the evidence, if there is one.
     *
     * @param settled false while reports may be missing only because their member has stopped
     */
    Optional<Operation> update(Trial trial, Instant now, boolean settled) {
        Hold hold = find(trial.release()).orElse(null);
        boolean missing = trial.evidence() == Evidence.MISSING;
        boolean changed = hold == null || (hold.triedSince == null ? !missing : missing && settled);
        Instant triedSince = hold == null ? trial.release().stepSince() : now;
        return changed && trial.evidence() != Evidence.IMPOSSIBLE
                ? Optional.of(new PutKey(key(trial.release()),
                        new ValueWriter(VERSION).optionalInstant(missing ? null : triedSince).toValue()))
                : Optional.empty();
    }

    /** Deletes the records of all steps but the current ones of these releases, some at a time. */
    void retain(List<GrayRelease> running) {
        Set<Key> current = running.stream().map(HeldSteps::key).collect(Collectors.toSet());
        List<Operation> deletions = store.view().read(KeyRange.prefix(KEYS), current.size() + MAX_DELETIONS).keys()
                .stream().map(KeyValue::key).filter(key -> !current.contains(key)).limit(MAX_DELETIONS)
                .<Operation>map(DeleteKeys::new).toList();
        commit(deletions);
    }

    private Optional<Hold> find(GrayRelease release) {
        return store.view().find(key(release)).filter(_ -> release.isActive())
                .map(found -> new Hold(new ValueReader(found.value(), VERSION).optionalInstant("triedSince")));
    }

    void commit(List<Operation> operations) {
        operations.stream().gather(Gatherers.windowFixed(Txn.MAX_OPERATIONS))
                .forEach(some -> Outcome.await(store.commit(new Txn(List.of(), some, List.of()))));
    }

    private static Key key(GrayRelease release) {
        return Key.of(KEYS + release.item() + '/' + release.version() + '/' + release.step());
    }
}
