package dev.roster.server.registry;

import dev.roster.server.registry.RegistryException.CheckNotFoundException;
import dev.roster.server.registry.RegistryException.InstanceNotFoundException;
import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.instance.FlapRules;
import dev.roster.server.registry.name.CheckId;
import dev.roster.server.registry.name.FreeText;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Lease;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.TxnLeases;
import dev.roster.server.store.Value;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Records health check results. Only status changes are written, plus, throttled, new output of a check that is not
 * passing; a repeated report only renews a lease, like a heartbeat. Thread-safe; all methods except {@link #isReported}
 * and {@link #expire} block on the store. <h2>How a report expires</h2> A TTL check has its own key, attached to a
 * lease with the check's TTL, which each report renews. When the lease expires the key disappears, and
 * {@link ExpiredCheckReports}, or else the member assigned to the instance, marks the check critical. Report deadlines
 * therefore get self-preservation and survive member failures, like those of instances.
 */
public final class InstanceHealth {

    /**
     * Limit (Service discovery): Characters accepted as a check's output.
     *
     * <p>Of it {@link CheckState#MAX_OUTPUT_CHARACTERS} are kept.
     */
    public static final int MAX_OUTPUT_CHARACTERS = 4096;

    /** A longer TTL is not extended, since it would begin again and so hide a missing report for long. */
    private static final Duration MAX_EXTENDED_TTL = Duration.ofMinutes(5);

    /** The output of a check whose instance gave no reason. */
    private static final String UNEXPLAINED = "the instance gave no reason";

    private static final String EXPIRED = "no report came in time";

    private final Store store;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final InstanceUpdates updates;
    private final ReasonThrottle reasons;

    /**
     * Creates the service.
     *
     * @param clock timestamps status changes
     * @param random generates lease ids; must not repeat across members or restarts
     */
    public InstanceHealth(Store store, InstantSource clock, RandomGenerator random) {
        this.store = store;
        this.clock = clock;
        this.random = random;
        this.updates = new InstanceUpdates(store);
        this.reasons = new ReasonThrottle(clock);
    }

    /**
     * Accepts a TTL check report from an instance.
     *
     * @param output a human-readable reason, up to {@value #MAX_OUTPUT_CHARACTERS} characters
     * @throws InstanceNotFoundException if the instance is not registered
     * @throws CheckNotFoundException if it has no such TTL check
     */
    public void report(Caller caller, InstanceKey instance, CheckId check, CheckStatus status, String output) {
        caller.require(Role.APPLICATION, instance.service().place());
        FreeText.checkText("output", output, MAX_OUTPUT_CHARACTERS);
        CheckState known = state(present(instance), check);
        if (!(known.check().method() instanceof CheckMethod.Report method)) {
            throw new CheckNotFoundException(instance, check);
        }
        // Renew before writing the status, or an expired report could overrule the new status.
        if (status != CheckStatus.CRITICAL && !renew(RegistryKeys.of(instance, check), method.ttl())) {
            // The expiry of the previous report may have been recorded meanwhile.
            known = state(present(instance), check);
        }
        String said = output.isBlank() && status != CheckStatus.PASSING ? UNEXPLAINED : output;
        if (isNews(instance, known, status, said)) {
            record(instance, known.check(), status, said);
        }
    }

    /**
     * Gives an instance more time for the next report of each short TTL check, because its agent is down. Zero ends
     * that, and gives each one ordinary TTL.
     */
    public void extendReports(Caller caller, RegisteredInstance instance, Duration extra) {
        caller.require(Role.APPLICATION, instance.key().service().place());
        for (Check check : instance.registration().checks()) {
            if (check.method() instanceof CheckMethod.Report(Duration ttl) && ttl.compareTo(MAX_EXTENDED_TTL) <= 0) {
                Key key = RegistryKeys.of(instance.key(), check.id());
                leaseOf(key).filter(lease -> !lease.ttl().equals(ttl.plus(extra)))
                        .ifPresent(lease -> attach(key, ttl.plus(extra), List.of(lease.id())));
            }
        }
    }

    /**
     * Returns whether a result is worth a write. A new status always is; new output only once a minute, because some
     * output, such as disk usage, differs every time.
     */
    public boolean isNews(InstanceKey instance, CheckState known, CheckStatus status, String output) {
        return known.isChangedBy(status, output)
                && (known.status() != status || reasons.mayChange(instance, known.check().id()));
    }

    /**
     * Records the result of a check.
     *
     * @param check the check as it was run; nothing is recorded if it has been redefined since
     * @return whether the stored state changed
     * @throws InstanceNotFoundException if the instance is not registered
     */
    public boolean record(InstanceKey instance, Check check, CheckStatus status, String output) {
        Instant now = clock.instant();
        FlapRules rules = rules(instance);
        reasons.changed(instance, check.id());
        InstanceUpdates.Update update = updates.update(instance, present -> present.withCheck(check.id(),
                state -> state.check().equals(check) && state.isChangedBy(status, output)
                        ? state.changed(status, output, now)
                        : state,
                now, rules));
        return !update.after().equals(update.before());
    }

    /**
     * Records that no report came in time, unless a report or another change of the instance comes first.
     *
     * @return whether it was recorded
     */
    public CompletableFuture<Boolean> expire(InstanceKey instance, Check check) {
        Key key = RegistryKeys.of(instance);
        @Nullable
        KeyValue seen = store.view().find(key).orElse(null);
        if (seen == null) {
            return CompletableFuture.completedFuture(false);
        }
        RegisteredInstance before = InstanceRecord.read(seen);
        if (before.checks().stream()
                .noneMatch(state -> state.check().equals(check) && state.status() != CheckStatus.CRITICAL)) {
            return CompletableFuture.completedFuture(false);
        }
        Instant now = clock.instant();
        RegisteredInstance after = before.withCheck(check.id(),
                state -> state.changed(CheckStatus.CRITICAL, EXPIRED, now), now, rules(instance));
        return store.commit(GuardedWrite.ifUnchanged(key, seen, RegistryKeys.of(instance, check.id()), null,
                UpdateKey.keepingLease(key, InstanceRecord.write(after)))).thenApply(TxnResult::succeeded);
    }

    /** Returns whether a flapping instance has been stable long enough to return. */
    public boolean isSteadyAgain(RegisteredInstance instance) {
        return instance.isFlapping() && instance.isSteadyAgain(clock.instant(), rules(instance.key()));
    }

    /**
     * Returns a flapping instance to traffic if it has been stable long enough.
     *
     * @return whether it returned
     * @throws InstanceNotFoundException if the instance is not registered
     */
    public boolean settle(InstanceKey instance) {
        Instant now = clock.instant();
        FlapRules rules = rules(instance);
        InstanceUpdates.Update update = updates.update(instance, present -> present.settled(now, rules));
        return !update.after().equals(update.before());
    }

    private FlapRules rules(InstanceKey instance) {
        return new RegistryView(store.view()).flapRules(instance.service());
    }

    /** Returns whether the local replica has an unexpired report for a check. */
    public boolean isReported(InstanceKey instance, CheckId check) {
        return store.view().find(RegistryKeys.of(instance, check)).isPresent();
    }

    /**
     * Removes an instance if nothing about it has changed.
     *
     * @return whether it was removed
     */
    public boolean removeUnchanged(RegisteredInstance instance) {
        Key key = RegistryKeys.of(instance.key());
        @Nullable
        KeyValue seen = store.view().find(key).orElse(null);
        if (seen == null || seen.modified().value() != instance.revision()) {
            return false;
        }
        return InstanceLeases.commitRemoval(store, GuardedWrite.ifUnchanged(key, seen, new DeleteKeys(key)), seen)
                .succeeded();
    }

    private RegisteredInstance present(InstanceKey instance) {
        Optional<RegisteredInstance> here = new RegistryView(store.view()).findInstance(instance);
        return here.or(() -> new RegistryView(Outcome.await(store.linearizableView())).findInstance(instance))
                .orElseThrow(() -> new InstanceNotFoundException(instance));
    }

    private static CheckState state(RegisteredInstance instance, CheckId check) {
        return instance.checks().stream().filter(state -> state.check().id().equals(check)).findFirst()
                .orElseThrow(() -> new CheckNotFoundException(instance.key(), check));
    }

    /** Returns whether the previous report was still valid. */
    private boolean renew(Key key, Duration ttl) {
        Optional<Lease> known = leaseOf(key);
        List<LeaseId> ids = known.map(Lease::id).stream().toList();
        if (known.filter(lease -> lease.ttl().equals(ttl)).isPresent()
                && Outcome.await(store.keepAlive(ids)).isEmpty()) {
            return true;
        }
        attach(key, ttl, ids);
        return false;
    }

    private Optional<Lease> leaseOf(Key key) {
        return store.view().find(key).map(KeyValue::lease).flatMap(store::findLease);
    }

    /** Ends the previous lease, whose expiry would count towards self-preservation. */
    private void attach(Key key, Duration ttl, List<LeaseId> previous) {
        LeaseId lease = drawLease();
        TxnResult _ = Outcome.await(store.commit(new Txn(List.of(),
                List.of(new PutKey(key, Value.EMPTY, lease).withoutPrevious()), List.of(),
                new TxnLeases(new GrantLease(lease, ttl), LeaseId.NONE, previous))));
    }

    private LeaseId drawLease() {
        long id = random.nextLong();
        return id == LeaseId.NONE.value() ? drawLease() : new LeaseId(id);
    }
}
