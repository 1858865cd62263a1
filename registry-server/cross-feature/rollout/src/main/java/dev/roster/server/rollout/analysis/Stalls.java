package dev.roster.server.rollout.analysis;

import dev.roster.api.rollout.RolloutAnalysis;
import dev.roster.server.argument.NamespaceName;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The rollouts whose step is past its deadline, as the leader's drivers have just seen them. Thread-safe. */
public final class Stalls {
    private static final Duration KEPT = Duration.ofMinutes(1);

    private final Map<String, Seen> seen = new ConcurrentHashMap<>();
    private final InstantSource clock;

    /**
     * A step that is past its deadline.
     *
     * @param name of the item of a gray release, or of the service of a canary
     * @param revision the store revision that began the step
     */
    public record Stall(NamespaceName namespace, boolean canary, String name, String version, int step, long revision,
            RolloutAnalysis analysis) {

        /** Identifies the step. */
        public String id() {
            return namespace + "/" + name + "/" + revision;
        }
    }

    private record Seen(Stall stall, Instant at) {}

    public Stalls(InstantSource clock) {
        this.clock = clock;
    }

    /** Remembers a step if it is past its deadline. */
    public void offer(Stall stall) {
        Instant deadline = stall.analysis().deadline();
        if (deadline != null && clock.instant().isAfter(deadline)
                && seen.put(stall.id(), new Seen(stall, clock.instant())) == null) {
            forgetOld();
        }
    }

    public List<Stall> current() {
        forgetOld();
        return seen.values().stream().map(Seen::stall).toList();
    }

    private void forgetOld() {
        Instant oldest = clock.instant().minus(KEPT);
        seen.values().removeIf(one -> one.at.isBefore(oldest));
    }
}
