package dev.roster.server.rollout.analysis;

import dev.roster.api.rollout.RolloutAnalysis;
import dev.roster.server.config.GrayMark;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.RolloutPolicy;
import dev.roster.server.config.delivery.Adoption.Count;
import dev.roster.server.config.gray.GrayJudge;
import dev.roster.server.config.gray.GrayRelease;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/** Judges gray releases, in each service that uses the item, and applies the namespace's policy. Thread-safe; blocks on other members. */
public final class GrayAnalysis implements GrayJudge {
    private final Store store;
    private final ServedRequests requests;
    private final Stalls stalls;
    private final InstantSource clock;

    public GrayAnalysis(Store store, ServedRequests requests, Stalls stalls, InstantSource clock) {
        this.store = store;
        this.requests = requests;
        this.stalls = stalls;
        this.clock = clock;
    }

    private record Result(Judgement judgement, RolloutAnalysis analysis) {}

    @Override
    public Ruling judge(GrayRelease release, Instant baked) {
        Result result = analyse(release, baked);
        ItemKey item = release.item();
        store.view().find(GrayMark.of(item)).ifPresent(mark -> stalls.offer(new Stalls.Stall(item.namespace(), false,
                item.name().value(), Long.toString(release.version()), release.step(), mark.modified().value(),
                result.analysis)));
        return new Ruling(result.judgement.failed() ? result.judgement.message() : null,
                result.judgement.kind() == Judgement.Kind.SUSPECT || result.analysis.waitingFor() != null);
    }

    /**
     * Returns the analysis of a release; null once it has ended.
     *
     * @param bakingSince when the bake time of its current step began
     */
    public @Nullable RolloutAnalysis of(Caller caller, GrayRelease release, Count count, Instant bakingSince) {
        caller.require(Role.READER, release.item().place());
        if (!release.isActive()) {
            return null;
        }
        Result result = analyse(release, bakingSince.plus(release.bake()));
        RolloutAnalysis analysis = result.analysis;
        return result.judgement.kind() == Judgement.Kind.HEALTHY && count.tried() == 0 && count.states().untried() > 0
                ? new RolloutAnalysis(Judgement.NO_REQUESTS.verdict(), "No client has tried the changed values",
                        analysis.waitingFor(), analysis.deadline())
                : analysis;
    }

    private Result analyse(GrayRelease release, Instant baked) {
        RolloutPolicy policy = RolloutPolicy.of(store.view(), release.item().namespace());
        ServedRequests.Gathered gathered = requests.ofItem(new Change.Gray(release.item(), release.version()),
                release.item());
        Limits limits = Limits.of(release.bake());
        Judgement worst = gathered.services().entrySet().stream().map(one -> {
            Judgement judgement = Analysis.of(limits, one.getValue());
            return judgement.equals(Judgement.NO_REQUESTS)
                    ? judgement
                    : new Judgement(judgement.kind(), judgement.message() + " (service " + one.getKey().name() + ")");
        }).reduce(Judgement::orWorse).orElse(Judgement.NO_REQUESTS);
        long stepAge = Duration.between(release.stepSince(), clock.instant()).toMillis();
        long served = gathered.services().values().stream()
                .mapToLong(one -> one.candidate().since(stepAge).total().calls()).sum();
        boolean automatic = release.plan().automatic() && release.status() == GrayRelease.Status.RUNNING;
        String waitingFor = null;
        if (automatic && served < policy.minRequests()) {
            waitingFor = "requests";
        } else if (automatic && policy.manualPromotion() && release.isAtLastStep()) {
            waitingFor = "approval";
        }
        String unheard = gathered.unheard().isEmpty()
                ? ""
                : ". No response from " + String.join(", ", gathered.unheard());
        return new Result(worst, new RolloutAnalysis(worst.verdict(), worst.message() + unheard, waitingFor,
                automatic ? baked.plus(policy.deadline()) : null));
    }
}
