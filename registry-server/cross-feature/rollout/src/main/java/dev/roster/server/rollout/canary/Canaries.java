package dev.roster.server.rollout.canary;

import dev.roster.api.canary.CallSummary;
import dev.roster.api.canary.CanaryActionRequest;
import dev.roster.api.canary.CanaryActionRequest.CanaryAction;
import dev.roster.api.canary.CanaryReason;
import dev.roster.api.canary.CanaryStatus;
import dev.roster.api.rollout.Rollout;
import dev.roster.api.rollout.RolloutAnalysis;
import dev.roster.routing.CanaryPlan;
import dev.roster.routing.RoutingRules;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.Emergencies;
import dev.roster.server.config.Emergency;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.Release;
import dev.roster.server.history.Decision;
import dev.roster.server.history.DecisionHistory;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.registry.CanaryShareEntry;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.rollout.routing.CanaryKeys;
import dev.roster.server.rollout.routing.RoutingItems;
import dev.roster.server.rollout.routing.RoutingReports;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Operation;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and changes the progress of canaries. Thread-safe; blocks on the store and on other members. */
public final class Canaries {
    private final Store store;
    private final StepJudge judge;
    private final InstantSource clock;

    public Canaries(Store store, StepJudge judge, InstantSource clock) {
        this.store = store;
        this.judge = judge;
        this.clock = clock;
    }

    /** Returns the progress of a service's canary. */
    public CanaryStatus get(Caller caller, ServiceKey service) {
        caller.require(Role.READER, service.place());
        ReadView view = store.view();
        CanaryPlan plan = plan(view, service);
        CanaryState state = state(view, service, plan);
        CanaryState.Verdict verdict = state.verdict();
        if (verdict != null) {
            return status(caller, view, plan, state, verdict.reason(), verdict.canary(), verdict.baseline(), List.of(),
                    RollbackCause.of(view, state).map(cause -> new RolloutAnalysis("failed", cause, null, null, cause))
                            .orElse(null));
        }
        StepJudge.Judged judged = judge.judge(view, plan, state);
        return status(caller, view, plan, state, judged.reason(), judged.sample().canary().summary(),
                judged.sample().baseline().summary(), judged.unheard(), judged.analysis());
    }

    /** Returns the running and ended canaries of a namespace that the caller may read. */
    public List<CanaryState> list(Caller caller, NamespaceName namespace) {
        return CanaryState.of(store.view(), namespace).stream()
                .filter(state -> caller.may(Role.READER, state.service().place())).toList();
    }

    private static CanaryStatus status(Caller caller, ReadView view, CanaryPlan plan, CanaryState state,
            CanaryReason reason,
            CallSummary canary,
            CallSummary baseline, List<String> unheard, @Nullable RolloutAnalysis analysis) {
        return new CanaryStatus(state.version(), state.baseline(), state.phase(), reason, state.share().percent(),
                state.step(), plan.steps(), plan.interval(), plan.minCalls(), state.since(), state.by(), canary,
                baseline, unheard, RoutingReports.percents(view, state.service()).getOrDefault(state.version(), 0.0),
                analysis,
                offered(view, plan, state).filter(action -> may(caller, view, state.service(), action)).toList(),
                !caller.may(Role.EDITOR, routingItem(state.service())));
    }

    /** Returns the actions that make sense in a state. */
    private static Stream<CanaryAction> offered(ReadView view, CanaryPlan plan, CanaryState state) {
        return switch (state.phase()) {
            case RUNNING -> Stream.of(CanaryPause.holds(view, state) ? CanaryAction.RESUME : CanaryAction.PAUSE,
                    CanaryAction.ADVANCE, CanaryAction.PROMOTE, CanaryAction.ROLL_BACK)
                    .filter(action -> action != CanaryAction.ADVANCE || state.step() < plan.steps().size());
            case PROMOTED -> Stream.of(CanaryAction.ROLL_BACK);
            case ROLLED_BACK -> Stream.of(CanaryAction.RESTART);
        };
    }

    private static boolean may(Caller caller, ReadView view, ServiceKey service, CanaryAction action) {
        AccessScope item = routingItem(service);
        return action == CanaryAction.ROLL_BACK
                ? Emergency.mayStop(caller, item)
                : caller.may(Role.EDITOR, item) && (!skipsReview(view, service, action)
                        || caller.may(Role.ADMIN, AccessScope.of(service.namespace())));
    }

    private static boolean skipsReview(ReadView view, ServiceKey service, CanaryAction action) {
        return (action == CanaryAction.PROMOTE || action == CanaryAction.ADVANCE)
                && NamespaceRules.read(view, service.namespace()).reviewRequired();
    }

    private static AccessScope routingItem(ServiceKey service) {
        return AccessScope.of(AccessScope.Kind.ITEMS, service.namespace(),
                RoutingRules.itemName(service.name().value()));
    }

    /** Describes a canary from the local replica alone; empty if its plan has just been replaced. Checks no access. */
    public Optional<Rollout> describe(CanaryState state, @Nullable RolloutAnalysis analysis) {
        ReadView view = store.view();
        ServiceKey service = state.service();
        return RoutingItems.find(view, service).map(RoutingRules::canary).filter(state::belongsTo)
                .map(plan -> new Rollout("canary", service.name().value(), state.version(),
                        state.isRunning() && CanaryPause.holds(view, state) ? "paused" : state.describe(view).status(),
                        state.step(), plan.steps().size(),
                        RoutingReports.percents(view, service).getOrDefault(state.version(), 0.0), state.since(),
                        analysis, service.namespace().value(), state.by(), null, null, null));
    }

    /**
     * Overrides the analysis, for an editor of the routing item; a user who is on call may roll back. Promoting and advancing skip reviewed steps, so they take an
     * admin where review is required.
     *
     * @return the revision of the change
     */
    public long act(Caller caller, ServiceKey service, CanaryActionRequest request) {
        AccessScope item = routingItem(service);
        CanaryAction action = request.action();
        if (action != CanaryAction.ROLL_BACK) {
            caller.require(Role.EDITOR, item);
        }
        Emergency onCall = Emergency.toUndo(caller, service.namespace(), List.of(item),
                caller.may(Role.EDITOR, item) ? null : request.emergency());
        if (action == null) {
            throw new InvalidArgumentException("action", null, "promote, roll_back, restart, pause, resume or advance");
        }
        if (request.version() == null) {
            throw new InvalidArgumentException("version", null, "the version of the canary");
        }
        AuditContext.rename("canary." + action.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        if (action == CanaryAction.ROLL_BACK || action == CanaryAction.PAUSE) {
            AuditContext.handlesIncident();
        }
        return OptimisticChange.byThePresent(store, view -> {
            if (skipsReview(view, service, action)) {
                caller.require(Role.ADMIN, AccessScope.of(service.namespace()));
            }
            CanaryPlan plan = plan(view, service);
            CanaryState state = state(view, service, plan);
            if (!state.version().equals(request.version())) {
                throw conflict("The canary of " + service + " is version " + state.version() + ". Review it first");
            }
            CanaryState next = after(view, plan, state, action, caller.name());
            AuditContext.note("canary " + service, state.share().text(), next.share().text());
            List<Operation> writes = new ArrayList<>(
                    List.of(CanaryPause.store(service, action == CanaryAction.PAUSE
                            || (action == CanaryAction.ADVANCE && CanaryPause.holds(view, state)))));
            writes.addAll(decided(view, next, switch (action) {
                case RESTART -> Decision.Kind.STARTED;
                case ADVANCE -> Decision.Kind.ADVANCED;
                case PAUSE -> Decision.Kind.PAUSED;
                case RESUME -> Decision.Kind.RESUMED;
                case PROMOTE -> Decision.Kind.PROMOTED;
                case ROLL_BACK -> Decision.Kind.ROLLED_BACK;
            }, caller.name(), clock.instant(), request.emergency()));
            if (!next.equals(state)) {
                writes.add(new Operation.PutKey(CanaryState.key(service), next.write()));
            }
            if (onCall != null) {
                Release rules = RoutingItems.findRelease(view, service).orElseThrow();
                writes.add(Emergencies.ofStop(view, rules.item(), rules.entry().version(), onCall, clock.instant()));
            }
            return commit(view, service, next, Set.of(), writes)
                    ? Optional.of(store.view().revision().value())
                    : Optional.<Long>empty();
        }).orElseThrow(() -> conflict("The canary of " + service + " is being changed concurrently. Try again"));
    }

    private CanaryState after(ReadView view, CanaryPlan plan, CanaryState state, CanaryAction action, String user) {
        return switch (action) {
            case RESTART -> CanaryState.atStep(state.service(), plan, 1, clock.instant(), user);
            case PROMOTE, ROLL_BACK -> state.end(action == CanaryAction.PROMOTE, CanaryReason.MANUAL,
                    judge.judge(view, plan, state).sample(), clock.instant(), user);
            case PAUSE, RESUME -> running(state);
            case ADVANCE -> {
                if (running(state).step() == plan.steps().size()) {
                    throw conflict("The canary of " + state.service() + " is at its last step. Promote it instead");
                }
                yield CanaryState.atStep(state.service(), plan, state.step() + 1, clock.instant(), user);
            }
        };
    }

    private static CanaryState running(CanaryState state) {
        if (!state.isRunning()) {
            throw conflict("The canary of " + state.service() + " has ended. Restart it first");
        }
        return state;
    }

    /**
     * Stores a state together with the history of versions, and the entries that callers read.
     *
     * @param kind what has led to it
     * @param cause why the analysis rolls it back; otherwise null
     * @return false if one of them has changed since the view
     */
    boolean replace(ReadView view, CanaryState next, Decision.Kind kind, @Nullable String cause) {
        ServiceKey service = next.service();
        List<Operation> writes = new ArrayList<>(decided(view, next, kind, Decision.AUTOMATIC, clock.instant(), cause));
        writes.addAll(List.of(new Operation.PutKey(CanaryState.key(service), next.write()),
                RollbackCause.store(service, cause),
                CanaryPause.store(service, false)));
        return commit(view, service, next, Set.of(), writes);
    }

    /** Removes the state of a service that no longer has a plan. */
    void remove(ReadView view, ServiceKey service) {
        commit(view, service, null, Set.of(),
                List.of(new Operation.DeleteKeys(CanaryState.key(service)), RollbackCause.store(service, null),
                        CanaryPause.store(service, false)));
    }

    /** Returns the state that a plan begins with: the verdict that its version has, or else the first step. */
    static CanaryState begin(ReadView view, ServiceKey service, CanaryPlan plan, Instant now) {
        return history(view, service).endingOf(plan.version())
                .orElseGet(() -> CanaryState.atStep(service, plan, 1, now, null));
    }

    /** Returns the operations that bring a service's state in line with its plan, pause it if it runs, and tell its callers. */
    public static List<Operation> hold(ReadView view, ServiceKey service, String why, Instant now) {
        Optional<CanaryState> stored = CanaryState.find(view, service);
        CanaryState state = RoutingItems.find(view, service).map(RoutingRules::canary)
                .map(plan -> stored.filter(one -> one.belongsTo(plan)).orElseGet(() -> begin(view, service, plan, now)))
                .orElse(null);
        List<Operation> writes = new ArrayList<>();
        boolean replaces = state != null && !stored.equals(Optional.of(state));
        if (state != null && replaces) {
            writes.add(new Operation.PutKey(CanaryState.key(service), state.write()));
        }
        if (state != null && state.isRunning() && (replaces || !CanaryPause.holds(view, state))) {
            writes.add(CanaryPause.store(service, true));
            writes.addAll(decided(view, state, Decision.Kind.PAUSED, Decision.AUTOMATIC, now, why));
        }
        return withVersions(view, service, state, Set.of(), writes, now);
    }

    /** Returns the services of a namespace that have or had a canary. */
    public static Stream<ServiceKey> services(ReadView view, NamespaceName namespace) {
        return Stream.concat(CanaryState.of(view, namespace).stream().map(CanaryState::service),
                view.read(DecisionHistory.all(namespace, DecisionHistory.Type.CANARY), Integer.MAX_VALUE).keys()
                        .stream()
                        .map(stored -> new ServiceKey(namespace,
                                new ServiceName(DecisionHistory.nameOf(stored.key())))))
                .distinct();
    }

    public static DecisionHistory decisions(ServiceKey service) {
        return new DecisionHistory(service.namespace(), DecisionHistory.Type.CANARY, service.name().value());
    }

    private static List<Operation> decided(ReadView view, CanaryState next, Decision.Kind kind, String by, Instant now,
            @Nullable String comment) {
        return decisions(next.service()).append(view,
                Decision.of(view, kind, by, now, comment)
                        .at(new Decision.Step(next.version(), next.step(), next.share().percent())));
    }

    /** Forgets retired versions, and writes again what was lost with the service's definition. */
    void maintain(ReadView view, ServiceKey service, Set<String> retired) {
        commit(view, service, CanaryState.find(view, service).orElse(null), retired, List.of());
    }

    /** Returns the history of versions, with what the stored state adds to it. */
    static VersionHistory history(ReadView view, ServiceKey service) {
        return VersionHistory.of(view, service).after(CanaryState.find(view, service).orElse(null),
                () -> VersionHistory.registered(view, service));
    }

    private static List<Operation> withVersions(ReadView view, ServiceKey service, @Nullable CanaryState state,
            Set<String> retired, List<Operation> writes, Instant now) {
        VersionHistory history = history(view, service).after(state, () -> VersionHistory.registered(view, service))
                .without(retired);
        List<Operation> operations = new ArrayList<>(writes);
        if (!history.entries().equals(VersionHistory.of(view, service).entries())) {
            operations.add(history.store(service));
        }
        CanaryShareEntry.write(view, service, history.known(state), now).ifPresent(operations::add);
        return operations;
    }

    private boolean commit(ReadView view, ServiceKey service, @Nullable CanaryState state, Set<String> retired,
            List<Operation> writes) {
        List<Operation> operations = withVersions(view, service, state, retired, writes, clock.instant());
        List<Compare> unchanged = List.of(decisions(service).unchanged(view), CanaryShareEntry.unchanged(view, service),
                Compare.unchanged(view, CanaryState.key(service)), Compare.unchanged(view, CanaryKeys.history(service)),
                Compare.unchanged(view, CanaryPause.key(service)));
        return operations.isEmpty()
                || Outcome.await(store.commit(new Txn(unchanged, operations, List.of()))).succeeded();
    }

    private static CanaryPlan plan(ReadView view, ServiceKey service) {
        return RoutingItems.find(view, service).map(RoutingRules::canary)
                .orElseThrow(() -> notFound("Service " + service + " has no canary. Add one to the item "
                        + RoutingRules.itemName(service.name().value())));
    }

    private static CanaryState state(ReadView view, ServiceKey service, CanaryPlan plan) {
        return CanaryState.find(view, service).filter(state -> state.belongsTo(plan))
                .orElseThrow(() -> notFound("The canary of " + service + " has not started yet. Try again"));
    }

    private static ProblemException notFound(String detail) {
        return new ProblemException(ProblemReport.of(ProblemKind.NOT_FOUND, detail));
    }

    private static ProblemException conflict(String detail) {
        return new ProblemException(ProblemReport.of(ProblemKind.CONFLICT, detail));
    }
}
