package dev.roster.console.cluster;

import dev.roster.api.cluster.ClusterStatus;
import dev.roster.api.cluster.MemberUsage;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A member as the table shows it.
 *
 * @param task {@code leads}, {@code follows}, {@code learns} or {@code replica}
 * @param here whether it has answered the console
 * @param load null if the member has not responded
 * @param changes what an admin can do to it now
 */
record MemberRow(ClusterStatus.Member member, String task, boolean here, @Nullable Load load,
        List<MemberChange> changes) {

    record Load(@Nullable Long behind, Level heap, Level state, Level streams, String diskFree, boolean diskFull,
            boolean keyless) {

        static Load of(MemberUsage usage) {
            return new Load(usage.behind(), Level.of(usage.heapBytes(), usage.maxHeapBytes(), Level::bytes),
                    Level.of(usage.stateBytes(), usage.maxStateBytes(), Level::bytes),
                    Level.of(usage.streams(), usage.maxStreams(), Level::count), Level.bytes(usage.diskFreeBytes()),
                    usage.diskFull(), usage.lacksMasterKey());
        }
    }

    /** Whether it is stalled although it is reachable; of an unreachable member that is no news. */
    public boolean stalled() {
        return member.reachable() && !Quorum.counts(member) && member.divergence() == null;
    }

    /** Those that do not answer or are stalled come first, then the leader; read replicas come last. */
    static List<MemberRow> of(ClusterStatus cluster, List<MemberUsage> usages) {
        return cluster.members().stream()
                .sorted(Comparator.comparing(Quorum::counts)
                        .thenComparing(member -> !member.id().equals(cluster.leader()))
                        .thenComparing(member -> Boolean.TRUE.equals(member.replica())))
                .map(member -> of(member, cluster, usages)).toList();
    }

    private static MemberRow of(ClusterStatus.Member member, ClusterStatus cluster, List<MemberUsage> usages) {
        String id = member.id();
        return new MemberRow(member, id.equals(cluster.leader()) ? "leads" : taskOf(member),
                id.equals(cluster.member()),
                usages.stream().filter(usage -> usage.member().equals(id)).findFirst().map(Load::of).orElse(null),
                Stream.of(MemberChange.values()).filter(change -> change.isPossible(id, cluster)).toList());
    }

    private static String taskOf(ClusterStatus.Member member) {
        return member.voter() ? "follows" : Boolean.TRUE.equals(member.replica()) ? "replica" : "learns";
    }
}
