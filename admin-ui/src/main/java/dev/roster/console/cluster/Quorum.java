package dev.roster.console.cluster;

import dev.roster.api.cluster.ClusterStatus;
import java.util.List;

/**
 * The members that have a vote.
 *
 * @param answering those of them that the member behind the console hears from, and that are not stalled
 */
record Quorum(int voters, int answering) {

    static Quorum of(List<ClusterStatus.Member> members) {
        List<ClusterStatus.Member> voters = members.stream().filter(ClusterStatus.Member::voter).toList();
        return new Quorum(voters.size(), (int) voters.stream().filter(Quorum::counts).count());
    }

    /** Whether a member takes part in replication: it is reachable and not stalled. */
    static boolean counts(ClusterStatus.Member member) {
        return member.reachable() && !Boolean.TRUE.equals(member.stalled());
    }

    /** How many more may fail while writes go on; below 0 if the majority is lost. */
    public int spare() {
        return answering - (voters / 2 + 1);
    }

    /** Names the text that says what a failure would mean. */
    public String outlook() {
        if (spare() != 0) {
            return spare() < 0 ? "lost" : "spare";
        }
        return voters == 1 ? "alone" : "tight";
    }
}
