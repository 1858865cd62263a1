package dev.roster.server.api.wire;

import dev.roster.api.config.AdoptedVersion;
import dev.roster.api.config.ClientStates;
import dev.roster.api.config.GrayActionRequest;
import dev.roster.api.config.GrayEvent;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.config.GrayReleaseRequest;
import dev.roster.api.config.GrayStep;
import dev.roster.api.config.GrayWarning;
import dev.roster.api.rollout.Rollout;
import dev.roster.api.rollout.RolloutAnalysis;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.delivery.Adoption.Count;
import dev.roster.server.config.gray.GrayRelease.GrayPlan;
import dev.roster.server.config.gray.GrayWarnings;
import dev.roster.server.config.gray.Trial;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Maps between gray releases and their API records. */
public final class GrayRecords {
    private static final Duration DEFAULT_BAKE = Duration.ofMinutes(5);

    private GrayRecords() {}

    /** Returns a gray release with its current adoption and warnings. */
    public static GrayRelease release(Caller caller, Trial trial,
            GrayWarnings warnings, @Nullable RolloutAnalysis analysis, List<String> together,
            @Nullable List<GrayActionRequest.Action> actions) {
        var release = trial.release();
        GrayPlan plan = release.plan();
        return new GrayRelease(release.item().namespace().value(), release.item().name().value(), release.version(),
                release.baseVersion(), release.number(), GrayRelease.Status.valueOf(release.status().name()),
                release.startedBy(), release.startedAt(), release.step(), trial.bakingSince(),
                plan.steps().stream().map(GrayRecords::step).toList(), plan.automatic(), plan.minClients(),
                plan.maxErrorPercentage(), plan.maxUnhealthyPercentage(), adopted(trial.count()),
                release.timeline().stream().map(GrayRecords::event).toList(),
                warnings(caller, trial, warnings), analysis, together.isEmpty() ? null : together, actions,
                !caller.may(Role.EDITOR, release.item().place()));
    }

    /** Returns what a gray release has in common with a canary. */
    public static Rollout rollout(Caller caller, Trial trial, GrayWarnings warnings,
            @Nullable RolloutAnalysis analysis) {
        var release = trial.release();
        var last = release.timeline().getLast();
        boolean active = release.isActive();
        int clients = active ? trial.clients().count() : 0;
        String by = active ? release.startedBy() : last.by();
        return new Rollout("gray_release", release.item().name().value(), Long.toString(release.version()),
                release.status().name().toLowerCase(Locale.ROOT), release.step(), release.plan().steps().size(),
                clients == 0 ? null : Math.round(10_000.0 * trial.count().clients() / clients) / 100.0,
                active ? trial.bakingSince() : last.at(), analysis, release.item().namespace().value(),
                by.equals(dev.roster.server.config.gray.GrayRelease.GrayEvent.AUTOMATIC) ? null : by,
                active ? null : last.detail(), active ? adopted(trial.count()) : null,
                active ? warnings(caller, trial, warnings) : null);
    }

    private static List<GrayWarning> warnings(Caller caller, Trial trial, GrayWarnings warnings) {
        return warnings.of(caller, trial).stream()
                .map(one -> new GrayWarning(one.code(), one.step(), one.message(), one.instances(), one.blocking()))
                .toList();
    }

    /** Returns the adoption counts of a version. */
    public static AdoptedVersion adopted(Count count) {
        return adopted(count, AdoptionRecords.states(count.states(), count.applied()));
    }

    private static AdoptedVersion adopted(Count count, @Nullable ClientStates states) {
        return new AdoptedVersion(count.version(), count.clients(), count.fetched(), count.failed(), count.unhealthy(),
                count.applied(), states);
    }

    private static GrayStep step(dev.roster.server.config.gray.GrayStep step) {
        return new GrayStep(List.copyOf(new TreeSet<>(step.instances())), step.addresses(), step.labels(),
                step.percentage(), step.bake());
    }

    /** Returns what happened to a gray release. */
    public static GrayEvent event(dev.roster.server.config.gray.GrayRelease.GrayEvent event) {
        return new GrayEvent(event.at(), event.by(), GrayEvent.Kind.valueOf(event.kind().name()), event.step(),
                event.detail(), adopted(event.count(), null));
    }

    /** Reads the steps and limits of a request. */
    public static GrayPlan plan(GrayReleaseRequest request) {
        List<GrayStep> sent = request.steps();
        if (sent == null) {
            throw ProblemException.invalidArgument("steps", null, "1 to " + GrayPlan.MAX_STEPS + " steps");
        }
        List<dev.roster.server.config.gray.GrayStep> steps = new ArrayList<>();
        for (int i = 0; i < sent.size(); i++) {
            steps.add(step("steps[" + i + "]", sent.get(i)));
        }
        Boolean automatic = request.automatic();
        return new GrayPlan(steps, automatic == null || automatic, number(request.minClients()),
                number(request.maxErrorPercentage()), number(request.maxUnhealthyPercentage()));
    }

    private static dev.roster.server.config.gray.GrayStep step(String place, GrayStep sent) {
        List<String> instances = sent.instances();
        List<String> addresses = sent.addresses();
        Map<String, String> labels = sent.labels();
        Duration bake = sent.bake();
        try {
            return new dev.roster.server.config.gray.GrayStep(
                    instances == null ? new HashSet<>() : new HashSet<>(instances),
                    addresses == null ? List.of() : addresses, labels == null ? Map.of() : labels, sent.percentage(),
                    bake == null ? DEFAULT_BAKE : bake);
        } catch (InvalidArgumentException e) {
            throw ProblemException.invalidArgument(place + "." + e.field(), e.value(), e.expected());
        }
    }

    private static int number(@Nullable Integer sent) {
        return sent == null ? 0 : sent;
    }
}
