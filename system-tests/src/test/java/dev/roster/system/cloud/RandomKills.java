package dev.roster.system.cloud;

import dev.roster.system.cloud.History.Cause;
import dev.roster.system.cloud.History.Respite;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Kills members with SIGKILL and starts them again. */
final class RandomKills {

    /** For so long, a cluster's first leader extends each lease when another member begins to serve. */
    private static final long STARTED_TOGETHER_MILLIS = 60_000;

    /** A member serves a moment before it is seen to be ready. */
    private static final long READY_LATE_MILLIS = 1000;

    private static final List<Victims> ODDS = List.of(Victims.LEADER, Victims.LEADER, Victims.LEADER, Victims.LEADER,
            Victims.FOLLOWER, Victims.FOLLOWER, Victims.FOLLOWER, Victims.FOLLOWER, Victims.TWO, Victims.ALL);

    private final RosterCluster cluster;
    private final History history;
    private final Random random;
    private @Nullable RosterProcess firstLeader;
    private long startedAt;

    enum Victims {
        LEADER, FOLLOWER, TWO, ALL
    }

    RandomKills(RosterCluster cluster, History history, Random random) {
        this.cluster = cluster;
        this.history = history;
        this.random = random;
    }

    /** Kills the leader, and then whom chance picks until the time is over. Returns how often each was killed. */
    Map<Victims, Integer> run(Duration time) throws InterruptedException {
        Map<Victims, Integer> kills = new EnumMap<>(Victims.class);
        long end = History.now() + time.toMillis();
        long longestPause = Math.min(16_000, time.toMillis());
        for (Victims next = Victims.LEADER; History.now() < end; next = ODDS.get(random.nextInt(ODDS.size()))) {
            Thread.sleep(2000 + random.nextLong(longestPause));
            List<RosterProcess> victims = pick(next);
            System.out
                    .println(History.now() + " ms: killing " + next + " " + victims.stream().map(cluster::id).toList());
            victims.forEach(RosterProcess::kill);
            Thread.sleep(random.nextLong(longestPause / 2));
            restart(victims);
            kills.merge(next, 1, Integer::sum);
        }
        return kills;
    }

    private List<RosterProcess> pick(Victims victims) {
        List<RosterProcess> all = new ArrayList<>(cluster.members());
        Collections.shuffle(all, random);
        return switch (victims) {
            case LEADER -> List.of(cluster.awaitLeader());
            case FOLLOWER -> List.of(cluster.followers().get(random.nextInt(2)));
            case TWO -> all.subList(0, 2);
            case ALL -> all;
        };
    }

    private void restart(List<RosterProcess> victims) {
        long began = History.now();
        victims.forEach(RosterProcess::start);
        victims.forEach(RosterProcess::awaitReady);
        long ready = History.now();
        RosterProcess leader = cluster.awaitLeader();
        if (victims.size() > 1) {
            firstLeader = victims.contains(leader) ? leader : null;
            startedAt = ready;
            history.add(new Respite(Cause.START, began, ready));
        } else if (victims.getFirst().equals(firstLeader)) {
            firstLeader = null;
        } else if (leader.equals(firstLeader) && began - startedAt < STARTED_TOGETHER_MILLIS) {
            history.add(new Respite(Cause.START, ready - READY_LATE_MILLIS, ready));
        }
    }
}
