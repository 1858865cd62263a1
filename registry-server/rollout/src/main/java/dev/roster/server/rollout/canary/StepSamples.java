package dev.roster.server.rollout.canary;

import dev.roster.server.cluster.Peers;
import dev.roster.server.registry.ServiceKey;
import dev.roster.server.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Counts calls for the step that each canary is in, and sums the counts of all members. A step is identified by the
 * revision that began it, so any member can judge it. Holds one entry for each running canary. Thread-safe.
 */
public final class StepSamples {
    /** After so long without a report, the new version no longer counts as being called. */
    private static final Duration IDLE = Duration.ofSeconds(15);

    private final Map<Step, Tally> tallies = new ConcurrentHashMap<>();
    private final Store store;
    private final InstantSource clock;
    private final MemberQuery query;

    /** @param reachable whether a member is worth asking */
    public StepSamples(Store store, Peers peers, Predicate<String> reachable, InstantSource clock) {
        this.store = store;
        this.clock = clock;
        this.query = new MemberQuery("canary-samples", peers, reachable, (request, response) -> {
            for (int left = request.count("steps"); left > 0; left--) {
                Tally tally = tallies.get(new Step(MemberQuery.readService(request), request.number("revision")));
                (tally == null ? StepSample.EMPTY : tally.sample(clock.instant())).write(response);
            }
        });
    }

    private record Step(ServiceKey service, long revision) {}

    void add(ServiceKey service, String version, CallCounts counts) {
        CanaryState.find(store.view(), service).filter(CanaryState::isRunning).ifPresent(state -> {
            Tally tally = tallies.computeIfAbsent(new Step(service, state.revision()), _ -> new Tally());
            if (version.equals(state.version())) {
                tally.addCanary(counts, clock.instant());
            } else if (isBaseline(state, version)) {
                tally.addBaseline(counts, clock.instant());
            }
        });
    }

    /** Older starters and rules may still call a rejected version, whose errors would excuse those of the canary. */
    private boolean isBaseline(CanaryState state, String version) {
        return state.baseline() == null
                ? !VersionHistory.of(store.view(), state.service()).versions(VersionHistory.Standing.REJECTED)
                        .contains(version)
                : version.equals(state.baseline());
    }

    /** Returns one sample for each canary, in order. */
    MemberQuery.Responses<StepSample> gather(List<CanaryState> canaries) {
        MemberQuery.Responses<List<StepSample>> members = query.ask(request -> {
            request.count(canaries.size());
            canaries.forEach(one -> MemberQuery.writeService(request, one.service()).number(one.revision()));
        }, response -> canaries.stream().map(_ -> StepSample.read(response)).toList());
        return new MemberQuery.Responses<>(IntStream.range(0, canaries.size())
                .mapToObj(i -> members.values().stream().map(all -> all.get(i)).reduce(StepSample.EMPTY,
                        StepSample::plus))
                .toList(), members.unheard());
    }

    void expire() {
        tallies.keySet().removeIf(step -> CanaryState.find(store.view(), step.service())
                .filter(state -> state.revision() == step.revision()).isEmpty());
    }

    private static final class Tally {
        private CallCounts canary = CallCounts.NONE;
        private CallCounts baseline = CallCounts.NONE;
        private Instant baselineSince = Instant.EPOCH;
        private @Nullable Instant firstCanary;
        private Instant lastCanary = Instant.EPOCH;

        synchronized void addCanary(CallCounts counts, Instant now) {
            canary = canary.plus(counts);
            firstCanary = Objects.requireNonNullElse(firstCanary, now);
            lastCanary = now;
        }

        /** A plan may be published long before the deployment, and both sides must cover the same time. */
        synchronized void addBaseline(CallCounts counts, Instant now) {
            if (firstCanary == null && now.isAfter(baselineSince.plus(IDLE))) {
                baseline = CallCounts.NONE;
                baselineSince = now;
            }
            baseline = baseline.plus(counts);
        }

        synchronized StepSample sample(Instant now) {
            return new StepSample(canary, baseline, Duration.between(Objects.requireNonNullElse(firstCanary, now), now),
                    now.isBefore(lastCanary.plus(IDLE)));
        }
    }
}
