package dev.roster.server.registry;

import dev.roster.routing.InstanceLabels;
import dev.roster.server.registry.OperatorOverrides.OperatorOverride;
import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.instance.FailingIndicator;
import dev.roster.server.registry.instance.FlapRules;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.name.CheckId;
import dev.roster.server.registry.name.InstanceKey;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An instance as stored in the registry.
 *
 * @param key which one
 * @param registration what it registered
 * @param checks check results, in registration order
 * @param interventions operator override and host maintenance
 * @param registeredAt when it registered, by the receiving member's clock
 * @param statusSince when its status last changed, by the recording member's clock
 * @param healthySince when it last became healthy; the registration time if it never was
 * @param stability its recent health changes
 * @param revision store revision of the last change of anything here
 * @param failing empty unless this is an {@linkplain #isUnhealthy unhealthy record}
 * @param fallback what decides whether it is offered when its service has no better instance
 */
public record RegisteredInstance(InstanceKey key, Registration registration, List<CheckState> checks,
        OperatorOverrides interventions, Instant registeredAt, Instant statusSince, Instant healthySince,
        Stability stability, long revision, List<FailingIndicator> failing, Fallback fallback) {

    public RegisteredInstance {
        checks = List.copyOf(checks);
        failing = List.copyOf(failing);
    }

    /** Creates an instance that is not an unhealthy record. */
    public RegisteredInstance(InstanceKey key, Registration registration, List<CheckState> checks,
            OperatorOverrides interventions, Instant registeredAt, Instant statusSince, Instant healthySince,
            Stability stability, long revision) {
        this(key, registration, checks, interventions, registeredAt, statusSince, healthySince, stability, revision,
                List.of(), Fallback.NONE);
    }

    /**
     * The state of the {@link LastResort} rule for an instance.
     *
     * @param lastResort whether callers get it only because its service has no better instance
     * @param silentSince since when self-preservation keeps it without heartbeats; null if it does not
     */
    public record Fallback(boolean lastResort, @Nullable Instant silentSince) {

        static final Fallback NONE = new Fallback(false, null);
    }

    /** Returns whether it has reported failing indicators, or is suspected. Its status is then never healthy. */
    public boolean isUnhealthy() {
        return !failing.isEmpty();
    }

    /** Returns whether it {@linkplain SuspectedInstances seems to have crashed}. */
    public boolean isSuspected() {
        return isUnhealthy() && SuspectedInstances.isSuspicion(failing.getFirst().name());
    }

    /** Returns whether it is stored where no lookup finds it. */
    boolean isHidden() {
        return isUnhealthy() && !fallback.lastResort();
    }

    /** Returns whether its heartbeats have stopped, and only self-preservation keeps it. */
    public boolean isSilent() {
        return fallback.silentSince() != null;
    }

    /** Returns whether callers get it only because its service has no better instance. */
    public boolean isLastResort() {
        return fallback.lastResort() && forCallers().status().isHealthy();
    }

    /** Returns whether it takes traffic in spite of a remembered drain, as the last healthy instance. */
    public boolean isDrainSuspended() {
        return interventions.remembered() && interventions.maintenance() == null && fallback.lastResort()
                && undecided().status().isHealthy();
    }

    /**
     * Returns it as lookups show it. Clients of all protocols and releases call an instance that warns, so an
     * unhealthy one that is offered gets that status. Never store the result.
     */
    public RegisteredInstance forCallers() {
        return isUnhealthy() && fallback.lastResort() && isDownByItself()
                ? new RegisteredInstance(key, registration.withStatus(InstanceStatus.WARNING), checks, interventions,
                        registeredAt, statusSince, healthySince, Stability.STEADY, revision, List.of(), fallback)
                : this;
    }

    /** Returns whether it is down by its own report, and neither leaving nor taken out by an operator. */
    boolean isDownByItself() {
        return verdict().equals(new Verdict(InstanceStatus.DOWN, StatusSource.REGISTERED));
    }

    /** Returns a copy with other failing indicators. */
    RegisteredInstance failing(List<FailingIndicator> other) {
        return new RegisteredInstance(key, registration, checks, interventions, registeredAt, statusSince, healthySince,
                stability, revision, other, fallback);
    }

    /** Returns a copy with another fallback state. That does not start a slow start again. */
    RegisteredInstance with(Fallback other, Instant now) {
        return dated(new RegisteredInstance(key, registration, checks, interventions, registeredAt, now, healthySince,
                stability, revision, failing, other));
    }

    /** Returns a copy that is or is not offered as the last resort. */
    RegisteredInstance asLastResort(boolean offered, Instant now) {
        return offered == fallback.lastResort() ? this : with(new Fallback(offered, fallback.silentSince()), now);
    }

    /** Returns a newly registered instance, with its checks in their initial state. */
    static RegisteredInstance of(InstanceKey key, Registration registration, Instant now) {
        return new RegisteredInstance(key, registration,
                registration.checks().stream().map(check -> CheckState.initial(check, now)).toList(),
                OperatorOverrides.NONE, now, now, now, Stability.STEADY, 0);
    }

    /** Returns the effective status. */
    public InstanceStatus status() {
        return verdict().status();
    }

    /** Returns what determines the effective status. */
    public StatusSource statusSource() {
        return verdict().source();
    }

    /** Returns whether it is flapping and kept out of traffic until it is stable. */
    public boolean isFlapping() {
        return stability.damped();
    }

    /** Returns the number of health changes in the flap window that ended with the last change. */
    public int statusChanges() {
        return stability.changes().size();
    }

    /** Returns its origin if it was registered by this protocol, otherwise null. */
    public @Nullable Origin origin(String protocol) {
        Origin origin = registration.origin();
        return origin != null && origin.protocol().equals(protocol) ? origin : null;
    }

    /** Returns the effective weight. */
    public double weight() {
        OperatorOverride override = interventions.override();
        Double weight = override == null ? null : override.weight();
        return weight == null ? registration.traits().weight() : weight;
    }

    /** Returns the effective metadata. */
    public Map<String, String> metadata() {
        OperatorOverride override = interventions.override();
        if (override == null || override.metadata().isEmpty()) {
            return registration.traits().metadata();
        }
        Map<String, String> metadata = new HashMap<>(registration.traits().metadata());
        metadata.putAll(override.metadata());
        return Collections.unmodifiableMap(metadata);
    }

    /** Returns what routing rules select it by. */
    public InstanceLabels labels() {
        return new InstanceLabels(registration.traits().version(), registration.traits().tags(), metadata());
    }

    /** Returns a copy for responses, with another effective weight and the same registration. Never store it. */
    RegisteredInstance shownWithWeight(double weight) {
        OperatorOverride own = interventions.override();
        OperatorOverride shown = own == null
                ? new OperatorOverride(null, weight, Map.of(), "", "(routing)", registeredAt)
                : new OperatorOverride(own.status(), weight, own.metadata(), own.reason(), own.by(), own.at());
        return with(new OperatorOverrides(shown, interventions.maintenance(), interventions.remembered()), statusSince);
    }

    /** Applies a re-registration. Unchanged checks keep their results, so a restart does not cause flapping. */
    RegisteredInstance registeredAgain(Registration again, Instant now, FlapRules rules) {
        return registered(again, now, new Fallback(fallback.lastResort() && !isSilent(), null), now, rules);
    }

    /** Returns a copy with an amended registration. */
    RegisteredInstance amended(Registration other, Instant now, FlapRules rules) {
        return registered(other, registeredAt, fallback, now, rules);
    }

    private RegisteredInstance registered(Registration again, Instant since, Fallback next, Instant now,
            FlapRules rules) {
        List<CheckState> kept = again.checks().stream()
                .map(check -> stateOf(check).orElseGet(() -> CheckState.initial(check, now))).toList();
        return counted(
                new RegisteredInstance(key, again, kept, interventions, since, now, now, stability, revision, failing,
                        next),
                now,
                rules);
    }

    /** Returns a copy with another self-reported status. */
    RegisteredInstance saying(InstanceStatus status, Instant now, FlapRules rules) {
        return counted(new RegisteredInstance(key, registration.withStatus(status), checks, interventions, registeredAt,
                now, now, stability, revision, failing, fallback), now, rules);
    }

    /** Returns a copy with another result of a check. */
    RegisteredInstance withCheck(CheckId id, UnaryOperator<CheckState> change, Instant now, FlapRules rules) {
        List<CheckState> changed = checks.stream()
                .map(state -> state.check().id().equals(id) ? change.apply(state) : state).toList();
        return counted(new RegisteredInstance(key, registration, changed, interventions, registeredAt, now, now,
                stability, revision, failing, fallback), now, rules);
    }

    /** Returns a copy with the self-reported status of a later record, and its results of the same checks. */
    RegisteredInstance withHealthOf(RegisteredInstance later) {
        List<CheckState> results = checks.stream().map(own -> later.stateOf(own.check()).orElse(own)).toList();
        return dated(new RegisteredInstance(key, registration.withStatus(later.registration.status()), results,
                interventions, registeredAt, later.statusSince, later.healthySince, later.stability, revision));
    }

    private Optional<CheckState> stateOf(Check check) {
        return checks.stream().filter(state -> state.check().equals(check)).findFirst();
    }

    /** Returns a copy with other operator overrides. */
    RegisteredInstance with(OperatorOverrides other, Instant now) {
        return dated(
                new RegisteredInstance(key, registration, checks, other, registeredAt, now, now, stability, revision,
                        failing, fallback));
    }

    /** Returns whether it was flapping and has been stable long enough to return. */
    boolean isSteadyAgain(Instant now, FlapRules rules) {
        return stability.isOver(now, rules);
    }

    /** Ends flap damping if the instance has been stable long enough. */
    RegisteredInstance settled(Instant now, FlapRules rules) {
        return isSteadyAgain(now, rules) ? dated(with(Stability.STEADY, now)) : this;
    }

    private RegisteredInstance with(Stability other, Instant now) {
        return new RegisteredInstance(key, registration, checks, interventions, registeredAt, now, now, other, revision,
                failing, fallback);
    }

    /** Returns a copy with another revision. */
    RegisteredInstance at(long atRevision) {
        return new RegisteredInstance(key, registration, checks, interventions, registeredAt, statusSince, healthySince,
                stability, atRevision, failing, fallback);
    }

    /** Counts a health change for flap detection, unless the host is in maintenance. */
    private RegisteredInstance counted(RegisteredInstance changed, Instant now, FlapRules rules) {
        InstanceStatus before = own().status();
        InstanceStatus after = changed.own().status();
        boolean turned = before.isMeantToServe() && after.isMeantToServe() && before.isHealthy() != after.isHealthy()
                && interventions.maintenance() == null;
        return dated(turned ? changed.with(stability.changed(now, rules), now) : changed);
    }

    /** Keeps statusSince unless the status changed, and healthySince unless the instance became healthy. */
    private RegisteredInstance dated(RegisteredInstance changed) {
        boolean same = changed.status() == status();
        boolean becameHealthy = changed.status().isHealthy() && !status().isHealthy();
        return new RegisteredInstance(key, changed.registration, changed.checks, changed.interventions,
                changed.registeredAt, same ? statusSince : changed.statusSince,
                becameHealthy ? changed.healthySince : healthySince, changed.stability, revision, changed.failing,
                changed.fallback);
    }

    private record Verdict(InstanceStatus status, StatusSource source) {}

    /** A silent instance is down, unless its service has none that is known to be alive. */
    private Verdict verdict() {
        Verdict verdict = ifAlive();
        return isSilent() && !fallback.lastResort() && verdict.status().isHealthy()
                ? new Verdict(InstanceStatus.DOWN, StatusSource.CHECKED)
                : verdict;
    }

    /**
     * Precedence: maintenance, operator override, flapping, then the instance's own status and checks. No override
     * makes an unhealthy record healthy.
     */
    private Verdict ifAlive() {
        if (interventions.maintenance() != null) {
            return new Verdict(InstanceStatus.OUT_OF_SERVICE, StatusSource.MAINTENANCE);
        }
        OperatorOverride override = interventions.override();
        InstanceStatus decided = override == null ? null : override.status();
        if (decided != null && !(decided.isHealthy() && isUnhealthy()) && !isDrainSuspended()) {
            return new Verdict(decided, StatusSource.OVERRIDDEN);
        }
        return undecided();
    }

    /** The verdict without the decisions of operators. */
    private Verdict undecided() {
        Verdict own = own();
        return stability.damped() && own.status().isHealthy()
                ? new Verdict(InstanceStatus.DOWN, StatusSource.FLAPPING)
                : own;
    }

    /** A self-reported unhealthy status wins; otherwise the worst check decides. */
    private Verdict own() {
        InstanceStatus said = isUnhealthy() && registration.status().isHealthy()
                ? InstanceStatus.DOWN
                : registration.status();
        if (!said.isHealthy()) {
            return new Verdict(said, StatusSource.REGISTERED);
        }
        CheckStatus worst = CheckStatus.PASSING;
        for (CheckState state : checks) {
            worst = state.status().compareTo(worst) > 0 ? state.status() : worst;
        }
        return switch (worst) {
            case CRITICAL -> new Verdict(InstanceStatus.DOWN, StatusSource.CHECKED);
            case WARNING -> new Verdict(InstanceStatus.WARNING, StatusSource.CHECKED);
            case PASSING -> new Verdict(said,
                    checks.isEmpty() || said == InstanceStatus.WARNING
                            ? StatusSource.REGISTERED
                            : StatusSource.CHECKED);
        };
    }

    /** What determines the status of an instance. */
    public enum StatusSource {
        /** The instance itself. */
        REGISTERED,
        /** Its checks. */
        CHECKED,
        /** An operator. */
        OVERRIDDEN,
        /** The maintenance of its host. */
        MAINTENANCE,
        /** It is healthy, but kept out of traffic for flapping. */
        FLAPPING
    }
}
