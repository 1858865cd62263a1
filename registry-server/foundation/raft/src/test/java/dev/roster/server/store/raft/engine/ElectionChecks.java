package dev.roster.server.store.raft.engine;

import dev.roster.server.store.raft.RaftConfig;
import dev.roster.server.store.raft.consensus.DurableRaftContext;
import dev.roster.server.store.raft.engine.SimulatedCluster.Member;
import dev.roster.server.store.raft.simulation.SimulatedNetwork.Message;
import io.atomix.protocols.raft.RaftServer.Role;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.AppendResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.protocol.TransferResponse;
import io.atomix.utils.serializer.Serializer;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * Checks by the messages of a {@link SimulatedCluster} that there is an election when one is needed, and none otherwise.
 *
 * <ul>
 * <li>A voter polls when it has not heard a leader of its term for two election timeouts, and not within one.
 * <li>A member campaigns only if it was asked to, or if a member that it has polled had not heard a leader either.
 * <li>A candidate that gets no result does not raise its term without end.
 * <li>A leader steps down only for a successor that has its whole log.
 * </ul>
 */
final class ElectionChecks {

    private static final Serializer SERIALIZER = Serializer.using(RaftNode.PROTOCOL);
    private static final long TIMEOUT = RaftConfig.DEFAULT_ELECTION_TIMEOUT.toNanos();
    private static final long SLACK = TIMEOUT / 5;

    /** The result of a poll may come this late, and resets the election timer. */
    private static final long REQUEST_TIMEOUT = 5 * TIMEOUT;
    private static final int MOST_TERMS_OF_A_CANDIDACY = 3;

    private final SimulatedCluster cluster;
    private final Map<Member, History> histories = new IdentityHashMap<>();

    /** The last times at which things happened to a member. */
    private static final class History {
        long heardLeader = Long.MIN_VALUE / 2;
        long tookEntries = Long.MIN_VALUE / 2;
        long hadReasonToCampaign = Long.MIN_VALUE / 2;
        long timerStarted;
        Object role;
        Object candidacy;
        long firstTerm;
    }

    private ElectionChecks(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    static void begin(SimulatedCluster cluster) {
        ElectionChecks checks = new ElectionChecks(cluster);
        cluster.network.observe(checks::observe);
        cluster.checkRegularly(() -> cluster.running().forEach(checks::checkTimer));
    }

    private History historyOf(Member member) {
        return histories.computeIfAbsent(member, key -> {
            History history = new History();
            history.timerStarted = cluster.loop.nanoTime();
            return history;
        });
    }

    private void observe(Message message, byte[] payload) {
        Member sender = cluster.member(message.from());
        if (sender == null) {
            // It is starting or shutting down, and may accept a poll meanwhile.
            if (message.isResponse() && cluster.isRunning(message.to())) {
                historyOf(cluster.member(message.to())).hadReasonToCampaign = cluster.loop.nanoTime();
            }
            return;
        }
        History history = historyOf(sender);
        long now = cluster.loop.nanoTime();
        if (message.subject().endsWith("take-over") && !message.isResponse() && cluster.isRunning(message.to())) {
            // It campaigns at once if it knows no leader.
            historyOf(cluster.member(message.to())).hadReasonToCampaign = now;
        } else if (message.isResponse()) {
            responds(sender, message, payload);
        } else if (message.is("poll")) {
            // The poll leaves after the syncs of its task.
            history.timerStarted = System.nanoTime() + REQUEST_TIMEOUT;
            if (now - history.tookEntries < TIMEOUT - SLACK && isUnhindered(sender)) {
                cluster.fail(message.from() + " polls although it hears the leader");
            }
        } else if (message.is("vote")) {
            checkCandidate(sender, history);
        }
    }

    private void responds(Member sender, Message message, byte[] payload) {
        History history = historyOf(sender);
        DurableRaftContext raft = sender.raft();
        Member asker = cluster.member(message.to());
        long now = cluster.loop.nanoTime();
        if (message.is("append")) {
            if (SERIALIZER.<AppendRequest>decode(message.request()).term() == raft.getTerm()) {
                history.heardLeader = now;
                if (SERIALIZER.<AppendResponse>decode(payload).succeeded()) {
                    history.tookEntries = now;
                }
            }
        } else if (message.is("configure") || message.is("install") || message.is("vote")) {
            history.timerStarted = Math.max(history.timerStarted, now);
        } else if (asker != null && message.is("poll")) {
            boolean hearsLeader = raft.getRole() == Role.LEADER
                    || (raft.knownLeader() != null && now - history.heardLeader < TIMEOUT / 2 - SLACK);
            if (!hearsLeader || !isUnhindered(sender)) {
                historyOf(asker).hadReasonToCampaign = now;
            }
        } else if (asker != null && message.is("transfer")
                && SERIALIZER.<TransferResponse>decode(payload).status() == RaftResponse.Status.OK) {
            historyOf(asker).hadReasonToCampaign = now;
            if (asker.raft().getTerm() == raft.getTerm()
                    && asker.raft().memberLog().lastIndex() < raft.memberLog().lastIndex()) {
                cluster.fail(message.from() + " steps down for " + message.to() + ", which lacks entries");
            }
        }
    }

    private boolean isUnhindered(Member member) {
        return cluster.loop.nanoTime() - member.process().unhinderedSince() > TIMEOUT;
    }

    private void checkCandidate(Member candidate, History history) {
        DurableRaftContext raft = candidate.raft();
        if (history.candidacy != raft.getRaftRole()) {
            history.candidacy = raft.getRaftRole();
            history.firstTerm = raft.getTerm();
            long since = Math.max(history.hadReasonToCampaign, candidate.process().unhinderedSince());
            if (cluster.loop.nanoTime() - since > REQUEST_TIMEOUT + TIMEOUT) {
                cluster.fail(candidate.process() + " campaigns although the members that it has polled hear a leader");
            }
        } else if (raft.getTerm() - history.firstTerm >= MOST_TERMS_OF_A_CANDIDACY) {
            cluster.fail(
                    candidate.process() + " has campaigned from term " + history.firstTerm + " to " + raft.getTerm());
        }
    }

    private void checkTimer(String name) {
        Member member = cluster.member(name);
        DurableRaftContext raft = member.raft();
        History history = historyOf(member);
        long now = cluster.loop.nanoTime();
        // Atomix sends nothing to members that its failure detector has dropped.
        boolean canPoll = raft.getCluster().getActiveMemberStates().stream()
                .anyMatch(voter -> raft.getMembershipService().getMember(voter.getMember().memberId()) != null);
        if (raft.getRole() != Role.FOLLOWER || raft.abstention().isOn() || !canPoll || raft.timing().isResting()
                || !raft.configuration().isVoter(raft.localMemberId())) {
            history.timerStarted = Math.max(history.timerStarted, now + TIMEOUT);
        }
        if (history.role != raft.getRaftRole()) {
            // A candidacy may begin and end between two checks, and its end starts the timer.
            history.role = raft.getRaftRole();
            history.timerStarted = Math.max(history.timerStarted, now);
        }
        long since = Math.max(Math.max(history.timerStarted, history.heardLeader),
                member.process().unhinderedSince() + TIMEOUT);
        if (now - since > 2 * TIMEOUT + SLACK) {
            cluster.fail(name + " hears no leader of its term, and does not poll");
        }
    }
}
