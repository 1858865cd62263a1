package dev.roster.console.changes;

import dev.roster.api.config.AdoptedVersion;
import dev.roster.api.config.ClientState;
import dev.roster.api.config.GrayEvent;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.config.GrayRelease.Status;
import dev.roster.api.config.GrayStep;
import dev.roster.api.config.GrayWarning;
import dev.roster.api.rollout.RolloutAnalysis;
import dev.roster.console.delivery.StateCounts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How a gray release goes, and what comes next. */
record ReleaseView(GrayRelease release) {
    /** A step may name a hundred instances. */
    private static final int MAX_NAMES = 5;

    /**
     * A step as the page shows it.
     *
     * @param named the first of the instances that it names
     * @param conditions its addresses and labels, empty if it has none
     * @param percentage of those that fit the conditions
     */
    record Step(int number, String named, int unnamed, String conditions, int percentage, Duration bake, boolean past,
            boolean current) {}

    public boolean active() {
        return release.status() == Status.RUNNING || paused();
    }

    public boolean paused() {
        return release.status() == Status.PAUSED;
    }

    public boolean promoted() {
        return release.status() == Status.PROMOTED;
    }

    public boolean atLastStep() {
        return release.step() >= release.steps().size();
    }

    /** The end of the key of the sentence that the page begins with. Silence is not taken for success. */
    public String verdict() {
        AdoptedVersion now = release.adoption();
        if (!active()) {
            AdoptedVersion last = release.timeline().getLast().adoption();
            return release.status() == Status.ROLLED_BACK && last.failed() + last.unhealthy() == 0
                    ? "failed"
                    : release.status().name();
        }
        if (now.failed() + now.unhealthy() > 0) {
            return "troubled";
        }
        if (isSuspect()) {
            return "suspect";
        }
        if (tried() == 0) {
            return now.clients() == 0 ? "silent" : "untried";
        }
        if (states().in(ClientState.IN_EFFECT) != now.clients()) {
            return "unproven";
        }
        return analysis().filter(one -> one.verdict().equals("healthy")).isPresent() ? "well" : "unjudged";
    }

    private Optional<RolloutAnalysis> analysis() {
        return Optional.ofNullable(release.analysis());
    }

    private boolean isSuspect() {
        return analysis().filter(one -> List.of("suspect", "failed").contains(one.verdict())).isPresent();
    }

    private boolean isHeld() {
        return isSuspect() || analysis().map(RolloutAnalysis::waitingFor).isPresent();
    }

    /** The clients that have loaded its version, by state. */
    public StateCounts states() {
        return StateCounts.of(release.adoption());
    }

    /** How many clients must have tried the version before an automatic step. */
    public int needed() {
        return Math.max(release.minClients(), warnings().anyMatch(GrayWarning::blocking) ? 1 : 0);
    }

    /** At least this many have tried it. One that needs a restart only for an earlier version causes no warning. */
    private int tried() {
        int applied = Objects.requireNonNullElse(release.adoption().applied(), release.adoption().clients());
        return warnings().anyMatch(one -> one.code().equals("not-tried"))
                ? applied
                : Math.max(applied, states().total());
    }

    private Stream<GrayWarning> warnings() {
        return Objects.requireNonNullElse(release.warnings(), List.<GrayWarning>of()).stream();
    }

    /** The end of the key of the sentence about what comes next. */
    public String next() {
        if (paused() || !release.automatic()) {
            return paused() ? "paused" : "asked";
        }
        if (tried() < needed()) {
            return "few";
        }
        if (isHeld()) {
            return "held";
        }
        return atLastStep() ? "all" : "step";
    }

    /** When the present step has lasted its time. */
    public Instant baked() {
        return release.stepSince().plus(bake(release.steps().get(release.step() - 1)));
    }

    /** When everybody gets it at the earliest, null if that is up to a person. */
    public @Nullable Instant end() {
        return release.status() != Status.RUNNING || !release.automatic()
                || analysis().filter(one -> "approval".equals(one.waitingFor())).isPresent()
                        ? null
                        : baked().plus(release.steps().stream().skip(release.step()).map(ReleaseView::bake)
                                .reduce(Duration.ZERO, Duration::plus));
    }

    /** The newest first. */
    public List<GrayEvent> events() {
        return List.copyOf(release.timeline().reversed());
    }

    public List<Step> steps() {
        return IntStream.rangeClosed(1, release.steps().size()).mapToObj(this::step).toList();
    }

    private Step step(int number) {
        GrayStep step = release.steps().get(number - 1);
        List<String> instances = Objects.requireNonNullElse(step.instances(), List.of());
        List<String> conditions = new ArrayList<>(Objects.requireNonNullElse(step.addresses(), List.of()));
        if (step.labels() != null) {
            new TreeMap<>(step.labels()).forEach((key, value) -> conditions.add(key + "=" + value));
        }
        return new Step(number, instances.stream().limit(MAX_NAMES).collect(Collectors.joining(", ")),
                Math.max(0, instances.size() - MAX_NAMES), String.join(", ", conditions),
                Objects.requireNonNullElse(step.percentage(), conditions.isEmpty() ? 0 : 100), bake(step),
                number < release.step() || (promoted() && number == release.step()),
                active() && number == release.step());
    }

    private static Duration bake(GrayStep step) {
        return Objects.requireNonNullElse(step.bake(), Duration.ZERO);
    }
}
