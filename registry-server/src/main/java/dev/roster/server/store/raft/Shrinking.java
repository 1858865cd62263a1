package dev.roster.server.store.raft;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Takes members out of a cluster from outside, one at a time. Each step looks at the cluster anew, so it may be interrupted and begun
 * again. No member goes unless all that stay answer and have a vote: they have to be a majority while they are restarted one by one.
 */
public final class Shrinking {

    private final Calls calls;
    private final List<MemberAddress> staying;
    private final List<MemberAddress> going;
    private final Consumer<String> progress;
    private final Set<String> begun = new HashSet<>();

    /** What members can be asked. Answers are empty when a member gives none. */
    public interface Calls {

        /** Tells whether the host of a member has an address. */
        boolean exists(MemberAddress member);

        /** Asks a member that has data what another one, or itself, is to it. */
        Optional<Standing> standing(MemberAddress asked, String member);

        /** Asks a member for a change, which only the leader answers: why it refuses, or "" when it is made. */
        Optional<String> change(MemberAddress asked, UUID cluster, MembershipChange change);

        /** Asks a member to finish its requests and take itself out: why it stays, or "" when it is out. */
        Optional<String> leave(MemberAddress member, UUID cluster);
    }

    /**
     * What a member is by the list of the one that was asked.
     *
     * @param committed whether the list is known to be committed; the one with which a cluster began is not
     */
    public record Standing(UUID cluster, boolean listed, boolean voter, boolean committed) {}

    /** What came of a step. */
    public sealed interface Step {

        /** None of those that go is a member. */
        record Done() implements Step {}

        /** Nobody answers, and none of those that go has an address. */
        record NoCluster() implements Step {}

        /** A member was taken out. */
        record Removed() implements Step {}

        /** Nothing can be done at the moment. */
        record Waits(String why) implements Step {}
    }

    /**
     * Makes it.
     *
     * @param staying at least one
     * @param going may name some that are no members; the last goes first
     * @param progress told of each change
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
                            "none of " + staying + " answers. See that they run, and that the certificate is theirs")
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
                        + (standing.isEmpty() ? "does not answer or has no data" : "has no vote")
                        + ". Repair it first");
            }
            voters.add(standing.get());
        }
        if (voters.stream().map(Standing::cluster).distinct().count() > 1) {
            return new Step.Waits(staying + " are not of the same cluster");
        }
        return remove(listed.getFirst(), listed, voters.getFirst().cluster());
    }

    /** A removal that is not committed may be taken back. */
    private boolean mayBeListed(MemberAddress member, List<MemberAddress> answering) {
        return answering.stream().anyMatch(asked -> calls.standing(asked, member.id())
                .map(standing -> standing.listed() || (begun.contains(member.id()) && !standing.committed()))
                .orElse(true));
    }

    private Step remove(MemberAddress member, List<MemberAddress> listed, UUID cluster) {
        // By itself a leader might hand over to one that goes next.
        String successor = staying.getFirst().id();
        if (askLeader(listed, cluster, new MembershipChange.TransferLeadership(successor)).filter(String::isEmpty)
                .isPresent()) {
            progress.accept(successor + " leads");
        }
        begun.add(member.id());
        // One that is dead, or of the first version, does not leave by itself.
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
