package dev.roster.server.api.wire;

import dev.roster.api.registry.BulkResult;
import dev.roster.api.registry.Check;
import dev.roster.api.registry.CheckStatus;
import dev.roster.api.registry.FailingIndicator;
import dev.roster.api.registry.FlapRules;
import dev.roster.api.registry.GrpcProbe;
import dev.roster.api.registry.HostMaintenance;
import dev.roster.api.registry.HttpProbe;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceChange;
import dev.roster.api.registry.InstanceName;
import dev.roster.api.registry.InstanceOrigin;
import dev.roster.api.registry.InstanceOverride;
import dev.roster.api.registry.InstanceStatus;
import dev.roster.api.registry.LoadBalancingTable;
import dev.roster.api.registry.ProbeTls;
import dev.roster.api.registry.Protection;
import dev.roster.api.registry.RememberedOverride;
import dev.roster.api.registry.ServiceDefinition;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.api.registry.ServiceSummary;
import dev.roster.api.registry.StatusSource;
import dev.roster.api.registry.TcpProbe;
import dev.roster.api.registry.WeightedInstance;
import dev.roster.server.config.changeset.ChangeSet.Schedule;
import dev.roster.server.registry.CheckState;
import dev.roster.server.registry.Discovery.SelectedService;
import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.LoadBalancing;
import dev.roster.server.registry.OperatorActions;
import dev.roster.server.registry.OperatorOverrides;
import dev.roster.server.registry.OperatorOverrides.OperatorOverride;
import dev.roster.server.registry.Origin;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegisteredService;
import dev.roster.server.registry.RegisteredService.DefinedService;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.ServiceCatalog.ServicePage;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckTls;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Maps the registry to API records. */
public final class RegistryRecords {
    private RegistryRecords() {}

    /** Returns an instance, without the messages of its failing indicators. */
    public static Instance instance(RegisteredInstance instance) {
        return instance(instance, false);
    }

    /** Returns an instance, with the messages of its failing indicators if the caller is an editor of its service. */
    public static Instance instanceFor(Caller caller, RegisteredInstance instance) {
        return instance(instance,
                instance.isUnhealthy() && caller.may(Role.EDITOR, instance.key().service().place()));
    }

    private static Instance instance(RegisteredInstance instance, boolean withMessages) {
        InstanceKey key = instance.key();
        ServiceKey service = key.service();
        Registration registration = instance.registration();
        Endpoint endpoint = registration.endpoint();
        Traits traits = registration.traits();
        return new Instance(service.namespace().value(), service.name().value(), key.id().value(), endpoint.host(),
                endpoint.port(), endpoint.secure(), endpoint.ports(), registration.ttl(), status(instance.status()),
                source(instance.statusSource()), instance.statusSince(), instance.isFlapping(),
                instance.statusChanges(), traits.zone(), traits.cluster(),
                traits.version(), List.copyOf(traits.tags()), instance.weight(), instance.metadata(),
                instance.checks().stream().map(RegistryRecords::check).toList(),
                override(instance.interventions().override()), maintenance(instance.interventions().maintenance()),
                instance.registeredAt(), instance.revision(), origin(registration.origin()),
                instance.isUnhealthy() ? failing(instance, withMessages) : null, instance.isLastResort() ? true : null,
                instance.fallback().silentSince());
    }

    private static List<FailingIndicator> failing(RegisteredInstance instance, boolean withMessages) {
        return instance.failing().stream().map(indicator -> new FailingIndicator(indicator.name(),
                withMessages && !indicator.message().isEmpty() ? indicator.message() : null)).toList();
    }

    private static @Nullable InstanceOrigin origin(@Nullable Origin origin) {
        if (origin == null) {
            return null;
        }
        ForeignRegistration declared = origin.declared();
        return new InstanceOrigin(origin.protocol(), declared.service(), declared.id(), declared.host(),
                declared.port(), declared.tags(), declared.metadata(), origin.details());
    }

    /** Returns a service with its instances, as callers get them. */
    public static ServiceInstances service(RegisteredService service) {
        RegisteredService offered = service.forCallers();
        ServiceKey key = service.key();
        return new ServiceInstances(key.namespace().value(), key.name().value(), service.revision(),
                definition(service.defined()), protection(offered.protection(), null),
                offered.instances().stream().map(RegistryRecords::instance).toList());
    }

    /**
     * Returns a service with the instances that were asked for.
     *
     * @param expiryHeld whether self-preservation is active
     */
    public static ServiceInstances selected(SelectedService selected, boolean expiryHeld) {
        return selected(selected, expiryHeld, RegistryRecords::instance);
    }

    /** Returns a service with its unhealthy instances, as far as the caller may see them. */
    public static ServiceInstances inspected(Caller caller, SelectedService selected, boolean expiryHeld) {
        return selected(selected, expiryHeld, instance -> instanceFor(caller, instance));
    }

    private static ServiceInstances selected(SelectedService selected, boolean expiryHeld,
            Function<RegisteredInstance, Instance> record) {
        RegisteredService service = selected.service();
        ServiceKey key = service.key();
        return new ServiceInstances(key.namespace().value(), key.name().value(), service.revision(),
                definition(service.defined()), protection(selected.protection(), expiryHeld),
                selected.instances().stream().map(record).toList());
    }

    /**
     * Returns the load-balancing table of a service.
     *
     * @param expiryHeld whether self-preservation is active
     */
    public static LoadBalancingTable table(LoadBalancing.LoadBalancingTable table, boolean expiryHeld) {
        ServiceKey key = table.service().key();
        return new LoadBalancingTable(key.namespace().value(), key.name().value(), table.service().revision(),
                table.zone(), table.zonePreferred(), protection(table.protection(), expiryHeld), table.changesAt(),
                table.shares().stream().map(RegistryRecords::share).toList());
    }

    private static WeightedInstance share(LoadBalancing.Share share) {
        RegisteredInstance instance = share.instance();
        Endpoint endpoint = instance.registration().endpoint();
        return new WeightedInstance(instance.key().id().value(), endpoint.host(), endpoint.port(), endpoint.secure(),
                endpoint.ports(), status(instance.status()), instance.registration().traits().zone(), share.weight(),
                share.isSlowStart());
    }

    private static Protection protection(dev.roster.server.registry.Protection protection,
            @Nullable Boolean expiryHeld) {
        return new Protection(protection.isActive(), protection.threshold(), protection.healthy(),
                protection.serving(), expiryHeld);
    }

    /** Returns the definition of a service, null if it has none. */
    public static @Nullable ServiceDefinition definition(@Nullable DefinedService service) {
        return service == null ? null : present(service);
    }

    /** Returns the definition of a service. */
    public static ServiceDefinition present(DefinedService service) {
        ServiceKey key = service.key();
        dev.roster.server.registry.ServiceDefinition definition = service.definition();
        return new ServiceDefinition(key.namespace().value(), key.name().value(), definition.protectionThreshold(),
                definition.owner(), definition.persistent(), definition.metadata(), definition.selectors(),
                definition.slowStart(), flapping(definition.flapping()), service.definedBy(), service.definedAt(),
                service.revision());
    }

    private static FlapRules flapping(dev.roster.server.registry.instance.FlapRules rules) {
        return new FlapRules(rules.changes(), rules.window(), rules.quiet());
    }

    /** Returns a service as a list shows it. */
    public static ServiceSummary summary(ServicePage.Entry service) {
        ServiceKey key = service.key();
        return new ServiceSummary(key.namespace().value(), key.name().value(), service.instances(), service.healthy(),
                service.protection().isActive(), service.definition().owner(), service.originalName());
    }

    /** Returns the name of an instance. */
    public static InstanceName name(InstanceKey key) {
        ServiceKey service = key.service();
        return new InstanceName(service.namespace().value(), service.name().value(), key.id().value());
    }

    /** Returns what operators have done, or would do. */
    public static BulkResult changes(OperatorActions.Changes changes, boolean preview) {
        return new BulkResult(changes.revision(), preview, changes.changes().stream().map(change -> {
            RegisteredInstance after = change.after();
            return new BulkResult.Change(instance(change.before()), after == null ? null : instance(after));
        }).toList());
    }

    /** Returns the maintenance of a host, null if there is none. */
    public static @Nullable HostMaintenance maintenance(
            OperatorOverrides.@Nullable HostMaintenance maintenance) {
        return maintenance == null
                ? null
                : new HostMaintenance(maintenance.host(), maintenance.reason(), maintenance.by(), maintenance.at());
    }

    /** Returns a remembered drain or weight. */
    public static RememberedOverride remembered(dev.roster.server.registry.RememberedOverride one) {
        return new RememberedOverride(one.key().id().value(), one.host(), one.hostName(),
                Objects.requireNonNull(override(one.override())), one.goneAt(), one.expiresAt());
    }

    private static @Nullable InstanceOverride override(@Nullable OperatorOverride override) {
        if (override == null) {
            return null;
        }
        dev.roster.server.registry.instance.InstanceStatus status = override.status();
        return new InstanceOverride(status == null ? null : status(status), override.weight(), override.metadata(),
                override.reason(), override.by(), override.at());
    }

    private static Check check(CheckState state) {
        return switch (state.check().method()) {
            case CheckMethod.Report report -> check(state, report.ttl(), null, null, null, null);
            case CheckMethod.Tcp tcp -> check(state, null, new TcpProbe(tcp.port()), null, null, tcp.schedule());
            case CheckMethod.Http http -> check(state, null, null,
                    new HttpProbe(http.path(), http.port(), tls(http.tls())), null, http.schedule());
            case CheckMethod.Grpc grpc -> check(state, null, null, null,
                    new GrpcProbe(grpc.service(), grpc.port(), tls(grpc.tls())), grpc.schedule());
        };
    }

    private static @Nullable ProbeTls tls(@Nullable CheckTls tls) {
        return tls == null
                ? null
                : switch (tls.trust()) {
                    case CheckTls.SystemAuthorities _ -> new ProbeTls(null, tls.serverName(), true);
                    case CheckTls.Authorities authorities -> new ProbeTls(authorities.pem(), tls.serverName(), true);
                    case CheckTls.Nobody _ -> new ProbeTls(null, tls.serverName(), false);
                };
    }

    private static Check check(CheckState state, @Nullable Duration ttl, @Nullable TcpProbe tcp,
            @Nullable HttpProbe http, @Nullable GrpcProbe grpc, CheckMethod.@Nullable Schedule schedule) {
        CheckStatus status = switch (state.status()) {
            case PASSING -> CheckStatus.PASSING;
            case WARNING -> CheckStatus.WARNING;
            case CRITICAL -> CheckStatus.CRITICAL;
        };
        String id = state.check().id().value();
        Duration deregisterAfter = state.check().deregisterAfter();
        return schedule == null
                ? new Check(id, ttl, tcp, http, grpc, null, null, null, null, deregisterAfter, status, state.output(),
                        state.since())
                : new Check(id, ttl, tcp, http, grpc, schedule.interval(), schedule.timeout(), schedule.successes(),
                        schedule.failures(), deregisterAfter, status, state.output(), state.since());
    }

    /** Returns what happened to an instance. */
    public static InstanceChange change(dev.roster.server.registry.health.InstanceChange change) {
        dev.roster.server.registry.instance.InstanceStatus before = change.before();
        dev.roster.server.registry.health.InstanceChange.Cause cause = change.cause();
        return new InstanceChange(change.at(), change.key().id().value(),
                InstanceChange.Kind.valueOf(change.kind().name()),
                before == null ? null : status(before), status(change.status()), source(change.source()),
                change.weight(),
                change.version(), change.check(), change.detail(), change.by(), change.revision(),
                cause == null ? null : InstanceChange.Cause.valueOf(cause.name()));
    }

    /** Returns a status. */
    public static InstanceStatus status(dev.roster.server.registry.instance.InstanceStatus status) {
        return switch (status) {
            case UP -> InstanceStatus.UP;
            case WARNING -> InstanceStatus.WARNING;
            case STARTING -> InstanceStatus.STARTING;
            case DRAINING -> InstanceStatus.DRAINING;
            case OUT_OF_SERVICE -> InstanceStatus.OUT_OF_SERVICE;
            case DOWN -> InstanceStatus.DOWN;
        };
    }

    private static StatusSource source(dev.roster.server.registry.RegisteredInstance.StatusSource source) {
        return switch (source) {
            case REGISTERED -> StatusSource.REGISTERED;
            case CHECKED -> StatusSource.CHECKED;
            case OVERRIDDEN -> StatusSource.OVERRIDDEN;
            case MAINTENANCE -> StatusSource.MAINTENANCE;
            case FLAPPING -> StatusSource.FLAPPING;
        };
    }
}
