package dev.roster.server.rollout.canary;

import dev.roster.api.canary.CallSummary;
import dev.roster.api.canary.CanaryPhase;
import dev.roster.api.canary.CanaryReason;
import dev.roster.api.overview.RolloutEvent;
import dev.roster.routing.CanaryPlan;
import dev.roster.routing.CanaryShare;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.rollout.analysis.Change;
import dev.roster.server.rollout.routing.CanaryKeys;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored progress of a service's canary.
 *
 * @param revision when it was stored; 0 before that
 * @param step from 1
 * @param percent the share of that step
 * @param by the user who caused this state; null if it was automatic
 * @param verdict null while it is running
 */
public record CanaryState(ServiceKey service, long revision, String version, @Nullable String baseline, int step,
        int percent, Instant since, @Nullable String by, @Nullable Verdict verdict) {

    private static final String PREFIX = "canaries/";
    private static final int FORMAT = 1;

    /** The keys of all canaries. */
    public static final KeyRange ALL = KeyRange.prefix(PREFIX);

    /** How a canary has ended, with the totals of its last step. */
    public record Verdict(boolean promoted, CanaryReason reason, CallSummary canary, CallSummary baseline) {

        /** Describes the totals for a log line or a notification. */
        public String evidence() {
            return describe(canary) + "; baseline: " + describe(baseline);
        }

        private static String describe(CallSummary calls) {
            return calls.errors() + " of " + calls.calls() + " calls failed, p95 " + calls.p95Millis() + " ms";
        }
    }

    static CanaryState atStep(ServiceKey service, CanaryPlan plan, int step, Instant now, @Nullable String by) {
        return new CanaryState(service, 0, plan.version(), plan.baseline(), step, plan.steps().get(step - 1), now, by,
                null);
    }

    /** Overriding a verdict keeps its totals. */
    CanaryState end(boolean promoted, CanaryReason reason, StepSample sample, Instant now, @Nullable String user) {
        return new CanaryState(service, 0, version, baseline, step, percent, now, user, verdict == null
                ? new Verdict(promoted, reason, sample.canary().summary(), sample.baseline().summary())
                : new Verdict(promoted, reason, verdict.canary(), verdict.baseline()));
    }

    public boolean isRunning() {
        return verdict == null;
    }

    /** Returns whether a service has a canary that is running. */
    public static boolean runs(ReadView view, ServiceKey service) {
        return find(view, service).filter(CanaryState::isRunning).isPresent();
    }

    /**
     * Without an instance of the plan's baseline, other versions get its requests and take its place. Older starters and rules may
     * still call a rejected version, whose errors would excuse those of the canary.
     *
     * @param called whether the baseline has had calls in this step
     */
    Change.Code change(ReadView view, boolean called) {
        boolean named = baseline != null && (called || new RegistryView(view).service(service).instances().stream()
                .anyMatch(one -> one.status().isHealthy() && one.labels().versionOrEmpty().equals(baseline)));
        return named
                ? new Change.Code(service, version, baseline, Set.of())
                : new Change.Code(service, version, null,
                        VersionHistory.of(view, service).versions(VersionHistory.Standing.REJECTED));
    }

    CanaryPhase phase() {
        if (verdict == null) {
            return CanaryPhase.RUNNING;
        }
        return verdict.promoted() ? CanaryPhase.PROMOTED : CanaryPhase.ROLLED_BACK;
    }

    CanaryShare share() {
        return new CanaryShare(version, switch (phase()) {
            case RUNNING -> percent;
            case PROMOTED -> 100;
            case ROLLED_BACK -> 0;
        });
    }

    /** A verdict lasts while the plan names the same version. A step also needs the same baseline and percentage. */
    boolean belongsTo(CanaryPlan plan) {
        return version.equals(plan.version()) && (!isRunning()
                || (Objects.equals(baseline, plan.baseline()) && plan.steps().indexOf(percent) == step - 1));
    }

    /** Returns the running or last canary of each service of a namespace that has a plan. */
    public static List<CanaryState> of(ReadView view, NamespaceName namespace) {
        return view.read(KeyRange.prefix(PREFIX + namespace + '/'), Integer.MAX_VALUE).keys().stream()
                .map(CanaryState::read).toList();
    }

    /** Returns the canary of a service, and the ends of earlier ones that are remembered. */
    public static Stream<CanaryState> history(ReadView view, ServiceKey service) {
        Optional<CanaryState> current = find(view, service);
        return Stream.concat(current.stream(), VersionHistory.of(view, service).entries().stream()
                .flatMap(one -> Stream.ofNullable(one.ending()))
                .filter(one -> current.filter(state -> state.version.equals(one.version)).isEmpty()));
    }

    public RolloutEvent describe(ReadView view) {
        String status = switch (phase()) {
            case RUNNING -> "running";
            case PROMOTED -> "promoted";
            case ROLLED_BACK -> by == null ? "rolled_back" : "aborted";
        };
        return new RolloutEvent("canary", service.name().value(), version, status, since, by,
                RollbackCause.of(view, this).orElse(null));
    }

    static Key key(ServiceKey service) {
        return Key.of(PREFIX + service.namespace() + '/' + service.name());
    }

    static Optional<CanaryState> find(ReadView view, ServiceKey service) {
        return view.find(key(service)).map(CanaryState::read);
    }

    Value write() {
        return write(new ValueWriter(FORMAT)).toValue();
    }

    ValueWriter write(ValueWriter writer) {
        writer.text(version).optionalText(baseline).octet(step).octet(percent)
                .instant(since).optionalText(by).flag(verdict != null);
        if (verdict != null) {
            writer.flag(verdict.promoted()).choice(verdict.reason());
            for (CallSummary calls : List.of(verdict.canary(), verdict.baseline())) {
                writer.number(calls.calls()).number(calls.errors()).number(Math.round(calls.p95Millis() * 1000));
            }
        }
        return writer;
    }

    /** Decodes a key of {@link #ALL}. */
    public static CanaryState read(KeyValue stored) {
        ValueReader reader = new ValueReader(stored.value(), FORMAT);
        CanaryState state = read(CanaryKeys.serviceOf(stored.key()), stored.modified().value(), reader);
        reader.end();
        return state;
    }

    static CanaryState read(ServiceKey service, long revision, ValueReader reader) {
        return new CanaryState(service, revision, reader.text("version"), reader.optionalText("baseline"),
                reader.octet("step"), reader.octet("percent"), reader.instant("since"), reader.optionalText("by"),
                reader.flag("ended") ? readVerdict(reader) : null);
    }

    private static Verdict readVerdict(ValueReader reader) {
        return new Verdict(reader.flag("promoted"), reader.choice("reason", CanaryReason.class), readCalls(reader),
                readCalls(reader));
    }

    private static CallSummary readCalls(ValueReader reader) {
        return new CallSummary(reader.number("calls"), reader.number("errors"), reader.number("p95") / 1000.0);
    }
}
