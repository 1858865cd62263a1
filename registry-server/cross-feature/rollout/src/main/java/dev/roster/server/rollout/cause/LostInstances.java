package dev.roster.server.rollout.cause;

import dev.roster.server.registry.OperatorOverrides.HostMaintenance;
import dev.roster.server.registry.OperatorOverrides.OperatorOverride;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegisteredService;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.health.InstanceChange;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.instance.FailingIndicator;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.name.InstanceKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Explains failures by the instances that a service has lost. */
final class LostInstances {
    private static final int MAX_NAMED = 5;

    /** Callers notice a loss by then. */
    private static final Duration BEFORE = Duration.ofSeconds(10);

    /** The registry notices a silent end only when the TTL is over. */
    private static final Duration AFTER = Registration.DEFAULT_TTL.plusSeconds(5);

    private final RegisteredService service;
    private final List<InstanceChange> history;

    private record Loss(String id, Cause.Kind kind, Instant at, @Nullable String subject, @Nullable String by) {}

    /** @param history the newest first */
    LostInstances(RegisteredService service, List<InstanceChange> history) {
        this.service = service;
        this.history = history;
    }

    boolean isDown() {
        return service.instances().stream().noneMatch(one -> one.status().isHealthy());
    }

    /**
     * Returns why the service has no healthy instance, by the one that it has lost last.
     *
     * @param noticed when calls to it began to fail
     */
    Cause whyDown(Instant noticed) {
        return losses(noticed).max(Comparator.comparing(Loss::at)).map(last -> cause(last, List.of()))
                .orElse(Cause.of(Cause.Kind.NO_INSTANCE, service.key()));
    }

    /** Returns the instances that were lost when failures began, and are not back. */
    Optional<Cause> at(Instant onset) {
        List<Loss> near = losses(onset).filter(one -> one.at.isAfter(onset.minus(BEFORE))
                && one.at.isBefore(onset.plusSeconds(1))).toList();
        return near.stream().max(Comparator.comparing(Loss::at)).map(last -> cause(last,
                near.stream().filter(one -> one.kind == last.kind).map(Loss::id).limit(MAX_NAMED).toList()));
    }

    /** Returns on how many hosts instances have crashed since a time. */
    long hostsThatCrashed(Instant since) {
        return service.instances().stream().filter(one -> one.isSuspected() && one.statusSince().isAfter(since))
                .map(one -> one.registration().endpoint().host()).distinct().count();
    }

    private Cause cause(Loss loss, List<String> instances) {
        return new Cause(loss.kind, service.key(), loss.at, Set.of(), loss.subject, instances, loss.by, null);
    }

    private Stream<Loss> losses(Instant noticed) {
        Set<InstanceKey> seen = service.instances().stream().map(RegisteredInstance::key).collect(Collectors.toSet());
        return Stream.concat(service.instances().stream().flatMap(one -> of(one).stream()),
                history.stream().filter(one -> seen.add(one.key()) && one.kind() == InstanceChange.Kind.LEFT)
                        .map(one -> new Loss(one.key().id().value(), one.isCrash() ? Cause.Kind.CRASH : Cause.Kind.STOP,
                                timeOf(one, noticed), null, null)));
    }

    /** An instance expires up to a TTL after its end, which its callers notice at once. */
    private static Instant timeOf(InstanceChange left, Instant noticed) {
        return left.isCrash() && noticed.isBefore(left.at()) && noticed.plus(AFTER).isAfter(left.at())
                ? noticed
                : left.at();
    }

    private static Optional<Loss> of(RegisteredInstance instance) {
        InstanceStatus status = instance.status();
        if (status.isHealthy() || status == InstanceStatus.STARTING) {
            return Optional.empty();
        }
        String id = instance.key().id().value();
        HostMaintenance maintenance = instance.interventions().maintenance();
        OperatorOverride override = instance.interventions().override();
        Instant at = instance.statusSince();
        if (maintenance != null) {
            return Optional.of(new Loss(id, Cause.Kind.MAINTENANCE, at, maintenance.host(), maintenance.by()));
        }
        if (override != null && instance.statusSource() == RegisteredInstance.StatusSource.OVERRIDDEN) {
            return Optional.of(new Loss(id, Cause.Kind.DRAIN, at, null, override.by()));
        }
        if (status == InstanceStatus.DOWN && instance.isSilent() && !instance.isUnhealthy()) {
            return Optional.of(new Loss(id, Cause.Kind.CRASH, at, null, null));
        }
        if (status != InstanceStatus.DOWN || instance.isSuspected()) {
            return Optional
                    .of(new Loss(id, instance.isSuspected() ? Cause.Kind.CRASH : Cause.Kind.STOP, at, null, null));
        }
        return Optional.of(new Loss(id, Cause.Kind.UNHEALTHY, at,
                Stream.concat(instance.failing().stream().map(FailingIndicator::name),
                        instance.checks().stream().filter(check -> check.status() == CheckStatus.CRITICAL)
                                .map(check -> check.check().id().value()))
                        .findFirst().orElse(null),
                null));
    }
}
