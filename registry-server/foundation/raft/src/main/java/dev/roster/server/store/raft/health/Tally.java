package dev.roster.server.store.raft.health;

import dev.roster.server.store.raft.MemberStatus;
import dev.roster.server.store.raft.health.ComparisonMessages.Response;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The responses in one round of a {@link StateComparison}, grouped by digest. */
final class Tally {

    private final long index;
    private final List<String> members;
    private final Map<String, Response> responses;
    private final Map<StateDigest, List<String>> groups = new LinkedHashMap<>();

    /** The members with the digest of more than half of all voters; empty if there is no such digest. */
    private final List<String> majority;

    Tally(long index, List<MemberStatus> members, Map<String, Response> responses) {
        this.index = index;
        this.members = members.stream().map(MemberStatus::id).toList();
        this.responses = responses;
        responses.forEach((member, response) -> {
            if (response.digest() != null) {
                groups.computeIfAbsent(response.digest(), _ -> new ArrayList<>()).add(member);
            }
        });
        List<String> voters = members.stream().filter(MemberStatus::voter).map(MemberStatus::id).toList();
        this.majority = groups.values().stream()
                .filter(group -> group.stream().filter(voters::contains).count() > voters.size() / 2).findAny()
                .orElse(List.of());
    }

    boolean hasMajority() {
        return !majority.isEmpty();
    }

    /** Returns the members that differ from the majority, or without one, from any other member. */
    List<String> differing() {
        return groups.size() <= 1
                ? List.of()
                : groups.values().stream().flatMap(Collection::stream).filter(member -> !majority.contains(member))
                        .toList();
    }

    /** Returns the members that report that they have diverged, and those that did so before and have not responded. */
    Map<String, String> diverged(Map<String, String> before) {
        Map<String, String> diverged = new TreeMap<>(before);
        diverged.keySet().retainAll(members);
        responses.forEach((member, response) -> diverged.compute(member, (_, _) -> response.divergence()));
        return diverged;
    }

    /** Names no key, since every reader of the cluster's status sees it. */
    String causeFor(String member) {
        return "after log entry " + index + ", its data at revision " + revisionOf(member) + " differed from that of "
                + String.join(", ", majority) + " at revision " + revisionOf(majority.getFirst());
    }

    private long revisionOf(String member) {
        return groups.entrySet().stream().filter(group -> group.getValue().contains(member)).findAny().orElseThrow()
                .getKey().revision();
    }

    /** Describes who agrees with whom. */
    String groups() {
        return groups.entrySet().stream()
                .map(group -> String.join(", ", group.getValue()) + " at revision " + group.getKey().revision())
                .collect(Collectors.joining(" against ", "after log entry " + index + ", ", ""));
    }
}
