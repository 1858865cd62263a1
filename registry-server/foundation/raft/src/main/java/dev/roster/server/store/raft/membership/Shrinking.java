package dev.roster.server.store.raft.membership;

import dev.roster.server.store.raft.MemberAddress;
import dev.roster.server.store.raft.MembershipChange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Scales a cluster down from outside, one member at a time. Each step rereads the cluster's state, so it can be
 * interrupted and restarted. No member is removed unless all remaining ones are reachable voters: they must keep a
 * quorum during a rolling restart.
 */
public final class Shrinking {

    private final Calls calls;
    private final List<MemberAddress> staying;
    private final List<MemberAddress> going;
    private final Consumer<String> progress;
    private final Set<String> begun = new HashSet<>();

    /** The RPCs to members. A result is empty if the member does not respond. */
    public interface Calls {

        /** Tells whether the host of a member has an address. */
        boolean exists(MemberAddress member);

        /** Asks a member that has data for the status of a member, which may be itself. */
        Optional<Standing> standing(MemberAddress asked, String member);

        /** Requests a change. Only the leader responds: with the reason for a rejection, or "" on success. */
        Optional<String> change(MemberAddress asked, UUID cluster, MembershipChange change);

        /** Asks a member to drain and remove itself. Returns the reason for a rejection, or "" on success. */
        Optional<String> leave(MemberAddress member, UUID cluster);
    }

    /**
     * The status of a member in the responder's member list.
     *
     * @param committed whether the list is known to be committed; a cluster's initial list is not
     */
    public record Standing(UUID cluster, boolean listed, boolean voter, boolean committed) {}

    /** The result of a step. */
    public sealed interface Step {

        /** No member is left to remove. */
        record Done() implements Step {}

        /** No remaining member responds, and none of those to remove has an address. */
        record NoCluster() implements Step {}

        /** A member was taken out. */
        record Removed() implements Step {}

        /** Nothing can be done at the moment. */
        record Waits(String why) implements Step {}
    }

    /**
     * Creates a scale-down.
     *
     * @param staying at least one
     * @param going the members to remove, last first; may include non-members
     * @param progress notified of each change
     */
    public Shrinking(Calls calls, List<MemberAddress> staying, List<MemberAddress> going, Consumer<String> progress) {
        this.calls = calls;
        this.staying = List.copyOf(staying);
        this.going = List.copyOf(going).reversed();
        this.progress = progress;
    }

    /** Takes the next member out, if there is one and that can be done now. */
    public Step step() {
        List<MemberAddress> answering = staying.stream()
                .filter(member -> calls.standing(member, member.id()).isPresent()).toList();
        if (answering.isEmpty()) {
            return going.stream().anyMatch(calls::exists)
                    ? new Step.Waits(
                            "none of " + staying
                                    + " responds. Check that they are running, and that the certificate is theirs")
                    : new Step.NoCluster();
        }
        List<MemberAddress> listed = going.stream().filter(member -> mayBeListed(member, answering)).toList();
        if (listed.isEmpty()) {
            return new Step.Done();
        }
        List<Standing> voters = new ArrayList<>();
        for (MemberAddress member : staying) {
            Optional<Standing> standing = calls.standing(member, member.id());
            if (standing.filter(Standing::voter).isEmpty()) {
                return new Step.Waits(member.id() + " is to stay, but "
                        + (standing.isEmpty() ? "does not respond or has no data" : "has no vote")
                        + ". Repair it first");
            }
            voters.add(standing.get());
        }
        if (voters.stream().map(Standing::cluster).distinct().count() > 1) {
            return new Step.Waits(staying + " are not of the same cluster");
        }
        return remove(listed.getFirst(), listed, voters.getFirst().cluster());
    }

    /** An uncommitted removal may be rolled back. */
    private boolean mayBeListed(MemberAddress member, List<MemberAddress> answering) {
        return answering.stream().anyMatch(asked -> calls.standing(asked, member.id())
                .map(standing -> standing.listed() || (begun.contains(member.id()) && !standing.committed()))
                .orElse(true));
    }

    private Step remove(MemberAddress member, List<MemberAddress> listed, UUID cluster) {
        // Left to itself, a leader might hand over to the member that is removed next.
        String successor = staying.getFirst().id();
        if (askLeader(listed, cluster, new MembershipChange.TransferLeadership(successor)).filter(String::isEmpty)
                .isPresent()) {
            progress.accept(successor + " leads");
        }
        begun.add(member.id());
        // A member that is dead cannot remove itself.
        String refusal = calls.leave(member, cluster)
                .or(() -> askLeader(Stream.concat(staying.stream(), listed.stream()).toList(), cluster,
                        new MembershipChange.Remove(member.id())))
                .orElse("there is no leader");
        if (!refusal.isEmpty()) {
            return new Step.Waits(member.id() + " stays: " + refusal);
        }
        progress.accept(member.id() + " is removed");
        return new Step.Removed();
    }

    private Optional<String> askLeader(List<MemberAddress> among, UUID cluster, MembershipChange change) {
        return among.stream().map(member -> calls.change(member, cluster, change)).flatMap(Optional::stream)
                .findFirst();
    }
}
