package dev.roster.server.rollout.canary;

import dev.roster.api.canary.CanaryReason;
import dev.roster.routing.CanaryPlan;
import dev.roster.routing.RoutingRules;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigChanges;
import dev.roster.server.config.ConfigView;
import dev.roster.server.history.Decision.Kind;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.rollout.analysis.Stalls;
import dev.roster.server.rollout.canary.StepJudge.Running;
import dev.roster.server.rollout.routing.CanaryKeys;
import dev.roster.server.rollout.routing.RoutingItems;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts, advances and ends canaries. Call {@link #round} about once a second on the leader, from one thread. It keeps
 * nothing that a new leader would miss, and if two members both act, the store's compares let only one succeed.
 */
public final class CanaryDriver {
    /** Canaries whose samples fit one message between members. */
    private static final int BATCH = 100;

    private static final Caller SELF = new Caller("(canary)", Role.EDITOR, Caller.Means.NONE, "(canary)", null);
    private static final Logger log = LoggerFactory.getLogger(CanaryDriver.class);

    private final Store store;
    private final Canaries canaries;
    private final StepJudge steps;
    private final Stalls stalls;
    private final InstantSource clock;
    private final AuditLog audit;
    private final Map<Kind, Counter> counters = new EnumMap<>(Kind.class);
    private final Set<ServiceKey> failing = new HashSet<>();
    private final RetiredVersions retired = new RetiredVersions();
    private Map<ServiceKey, Parsed> items = Map.of();

    /** A routing item at a revision. Its rules are null if it is invalid. */
    private record Parsed(long revision, @Nullable RoutingRules rules) {}

    public CanaryDriver(Store store, Canaries canaries, StepJudge steps, Stalls stalls, InstantSource clock,
            AuditLog audit,
            MeterRegistry meters) {
        this.store = store;
        this.canaries = canaries;
        this.steps = steps;
        this.stalls = stalls;
        this.clock = clock;
        this.audit = audit;
        for (Kind transition : List.of(Kind.STARTED, Kind.ADVANCED, Kind.PROMOTED, Kind.ROLLED_BACK)) {
            counters.put(transition, Counter.builder("roster.canary.transitions")
                    .description("Automatic transitions of canaries: started, advanced, promoted or rolled_back")
                    .tag("transition", transition.name().toLowerCase(Locale.ROOT)).register(meters));
        }
    }

    /** Brings every canary in line with its plan, and judges those that are running. */
    public void round() {
        ReadView view = store.view();
        items = readItems(view);
        Set<ServiceKey> services = new HashSet<>(items.keySet());
        List.of(CanaryState.ALL, CanaryKeys.HISTORIES).forEach(keys -> view.scan(keys, stored -> {
            services.add(CanaryKeys.serviceOf(stored.key()));
            return true;
        }));
        retired.retain(services);
        failing.retainAll(services);
        List<Running> running = new ArrayList<>();
        services.forEach(service -> isolated(service, () -> reconcile(view, service).ifPresent(running::add)));
        running.stream().gather(Gatherers.windowFixed(BATCH)).forEach(batch -> {
            Iterator<Supplier<StepJudge.Judged>> gathered = steps.gather(view, batch).iterator();
            for (Running one : batch) {
                Supplier<StepJudge.Judged> judged = gathered.next();
                isolated(one.state().service(), () -> act(view, one.plan(), one.state(), judged.get()));
            }
        });
        // Last, so that neither its writes nor its failures delay a verdict.
        ReadView judged = store.view();
        services.forEach(service -> isolated(service,
                () -> canaries.maintain(judged, service, retired.of(judged, service, clock.instant()))));
    }

    private Map<ServiceKey, Parsed> readItems(ReadView view) {
        Map<ServiceKey, Parsed> found = new HashMap<>();
        for (NamespaceName namespace : new ConfigView(view).namespaces()) {
            Map<ServiceKey, Long> revisions = new HashMap<>();
            view.scan(ConfigChanges.currentVersions(namespace, RoutingRules.ITEM_PREFIX), head -> {
                RoutingItems.serviceOf(ConfigChanges.item(head.key()))
                        .ifPresent(service -> revisions.put(service, head.modified().value()));
                return true;
            });
            revisions.forEach((service, revision) -> {
                Parsed known = items.get(service);
                found.put(service, known != null && known.revision() == revision
                        ? known
                        : new Parsed(revision, RoutingItems.find(view, service).orElse(null)));
            });
        }
        return found;
    }

    private Optional<Running> reconcile(ReadView view, ServiceKey service) {
        RoutingRules rules = items.getOrDefault(service, new Parsed(0, RoutingRules.NONE)).rules();
        CanaryPlan plan = rules == null ? null : rules.canary();
        CanaryState state = CanaryState.find(view, service).orElse(null);
        if (plan == null) {
            // Callers keep their last good rules while the item is invalid, so the state stays too.
            if (state != null && rules != null) {
                canaries.remove(view, service);
            }
        } else if (state == null || !state.belongsTo(plan)) {
            CanaryState next = Canaries.begin(view, service, plan, clock.instant());
            move(view, switch (next.phase()) {
                case RUNNING -> Kind.STARTED;
                case PROMOTED -> Kind.PROMOTED;
                case ROLLED_BACK -> Kind.ROLLED_BACK;
            }, next, null);
        } else {
            return Optional.of(new Running(plan, state)).filter(_ -> state.isRunning());
        }
        return Optional.empty();
    }

    private void act(ReadView view, CanaryPlan plan, CanaryState state, StepJudge.Judged judged) {
        CanaryReason reason = judged.reason();
        Instant now = clock.instant();
        if (reason == CanaryReason.ERRORS || reason == CanaryReason.LATENCY) {
            move(view, Kind.ROLLED_BACK, state.end(false, reason, judged.sample(), now, null),
                    judged.analysis().message());
        } else if (reason != CanaryReason.PASSED || judged.analysis().waitingFor() != null) {
            stalls.offer(new Stalls.Stall(state.service().namespace(), true, state.service().name().value(),
                    state.version(), state.step(), state.revision(), judged.analysis()));
        } else if (state.step() == plan.steps().size()) {
            move(view, Kind.PROMOTED, state.end(true, reason, judged.sample(), now, null), null);
        } else {
            move(view, Kind.ADVANCED, CanaryState.atStep(state.service(), plan, state.step() + 1, now, null),
                    null);
        }
    }

    private void move(ReadView view, Kind transition, CanaryState next, @Nullable String cause) {
        ServiceKey service = next.service();
        String action = "canary." + transition.name().toLowerCase(Locale.ROOT).replace('_', '-');
        if (!AuditContext.asStep(SELF, transition == Kind.ROLLED_BACK ? WritePriority.INCIDENT : WritePriority.ORDINARY,
                () -> canaries.replace(view, next, transition, cause))) {
            return;
        }
        failing.remove(service);
        Objects.requireNonNull(counters.get(transition)).increment();
        Map<String, String> target = new TreeMap<>(Map.of("namespace", service.namespace().value(), "service",
                service.name().value(), "version", next.version(), "percent",
                Integer.toString(next.share().percent())));
        CanaryState.Verdict verdict = next.verdict();
        if (verdict != null) {
            String evidence = Objects.requireNonNullElse(cause, verdict.evidence());
            target.put("evidence", evidence);
            if (!verdict.promoted()) {
                log.warn("The canary of {} is rolled back: {}", service, evidence);
            }
        }
        audit.record(SELF, action, target, AuditLog.DONE);
    }

    /** One canary that fails must not block the others, nor fill the log. A store failure ends the round. */
    private void isolated(ServiceKey service, Runnable work) {
        try {
            work.run();
        } catch (StoreException.StoreUnavailableException e) {
            throw e;
        } catch (RuntimeException e) {
            if (failing.add(service)) {
                log.error("The canary of {} cannot proceed", service, e);
            }
        }
    }
}
