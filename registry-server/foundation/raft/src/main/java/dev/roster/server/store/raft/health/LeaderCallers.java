package dev.roster.server.store.raft.health;

import dev.roster.server.store.raft.MemberStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that the voters cannot call this leader although it reaches them, as behind a wrong firewall rule. Raft would keep
 * it in office, but writes and heartbeats through the other members need their own connections. Each of them calls once a
 * second, for {@link StallWatch}.
 *
 * <p>{@link #look} is for one thread, the rest for any.
 */
public final class LeaderCallers {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderCallers.class);

    /** Fewer than it takes a lease with a TTL of five seconds to expire. */
    private static final int CHECKS_TO_HOLD = 3;
    private static final int CHECKS_TO_STEP_DOWN = 5;

    private final String self;
    private final Supplier<List<MemberStatus>> members;
    private final Runnable stepDown;
    private final Set<String> called = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> silentChecks = new HashMap<>();
    private volatile boolean cutOff;

    public LeaderCallers(String self, Supplier<List<MemberStatus>> members, Runnable stepDown) {
        this.self = self;
        this.members = members;
        this.stepDown = stepDown;
    }

    public void calledBy(String member) {
        called.add(member);
    }

    /** Returns whether keep-alives through a majority may be failing, so that no lease may expire. */
    public boolean isCutOff() {
        return cutOff;
    }

    /**
     * Call once a second.
     *
     * @param accepts whether this member leads and accepts calls
     */
    public void look(boolean accepts) {
        if (!accepts) {
            silentChecks.clear();
            called.clear();
            cutOff = false;
            return;
        }
        List<MemberStatus> voters = members.get().stream().filter(MemberStatus::voter).toList();
        List<String> expected = voters.stream()
                .filter(voter -> !voter.id().equals(self) && voter.reachable() && voter.version() != null)
                .map(MemberStatus::id).filter(voter -> !called.contains(voter)).toList();
        called.clear();
        silentChecks.keySet().retainAll(expected);
        expected.forEach(voter -> silentChecks.merge(voter, 1, Integer::sum));
        int silent = silentFor(CHECKS_TO_HOLD).size();
        cutOff = silent > 0 && voters.stream().filter(MemberStatus::reachable).count() - silent <= voters.size() / 2;
        List<String> others = silentFor(CHECKS_TO_STEP_DOWN);
        if (others.size() > voters.size() / 2) {
            LOG.error("This member steps down as the leader: it reaches {}, but their calls do not arrive."
                    + " Check that its member port accepts connections", others);
            silentChecks.clear();
            stepDown.run();
        }
    }

    private List<String> silentFor(int checks) {
        return silentChecks.keySet().stream().filter(voter -> silentChecks.getOrDefault(voter, 0) >= checks).sorted()
                .toList();
    }
}
