package dev.roster.server.store.raft.engine;

import dev.roster.server.store.ImageFile;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.raft.MembershipChange;
import dev.roster.server.store.raft.MembershipChange.AddLearner;
import dev.roster.server.store.raft.MembershipChange.Promote;
import dev.roster.server.store.raft.MembershipChange.Remove;
import dev.roster.server.store.raft.MembershipChange.TransferLeadership;
import dev.roster.server.store.raft.engine.SimulatedCluster.Member;
import dev.roster.server.store.raft.simulation.EventLoop;
import io.atomix.protocols.raft.RaftServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/**
 * Changes the members and the leader of a {@link SimulatedCluster}, and has its log compacted, without waiting for the outcome.
 * Each seed has its own mix of commands.
 */
final class RandomOperator {

    private final SimulatedCluster cluster;
    private final EventLoop loop;
    private final Random random;
    private final List<Command> commands = new ArrayList<>(Collections.nCopies(5, Command.NONE));
    private Member filling;

    private enum Command {
        NONE, SNAPSHOT, COMPACT, TRANSFER, GROW, PROMOTE, REMOVE
    }

    RandomOperator(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.loop = cluster.loop;
        this.random = loop.random();
        for (Command command : Command.values()) {
            int weight = switch (command) {
                case NONE -> random.nextInt(8);
                case GROW, REMOVE -> random.nextInt(5);
                case SNAPSHOT, PROMOTE -> random.nextInt(2);
                case COMPACT, TRANSFER -> random.nextInt(3);
            };
            commands.addAll(Collections.nCopies(weight, command));
        }
    }

    /** Gives one command, or none. */
    void next() {
        Command command = pick(commands);
        if (command == Command.NONE || cluster.running().isEmpty()) {
            return;
        }
        String leader = cluster.currentLeader().orElseGet(() -> pick(cluster.running()));
        List<String> members = cluster.invariants.members();
        loop.trace(command + " at " + leader);
        switch (command) {
            case SNAPSHOT -> cluster.running().stream().filter(name -> random.nextBoolean())
                    .forEach(name -> cluster.member(name).replicator().takeSnapshot());
            case COMPACT -> compact(leader);
            case TRANSFER -> {
                ask(leader, new TransferLeadership(pick(cluster.invariants.voters())));
                if (random.nextBoolean()) {
                    loop.run(Duration.ofMillis(random.nextInt(1_000)));
                    ask(pick(members), new TransferLeadership(leader));
                }
            }
            case PROMOTE -> members.forEach(name -> ask(leader, new Promote(name)));
            case REMOVE -> {
                // Little can go wrong between one or two members, so the cluster seldom gets that small.
                if (members.size() > 3 || random.nextInt(4) == 0) {
                    ask(leader, new Remove(random.nextBoolean() ? members.getLast() : pick(members)));
                    if (random.nextInt(3) == 0) {
                        ask(leader, new Remove(pick(members)));
                    }
                }
            }
            default -> SimulatedCluster.NAMES.forEach(name -> add(name, leader));
        }
    }

    /** Fills several log files, then has all members take a snapshot. Those that are behind will need it. */
    void compact(String leader) {
        // One at a time, so that a batch fits the small log files.
        if (filling != null && filling.process().isAlive()) {
            return;
        }
        Member member = cluster.member(leader);
        filling = member;
        AtomixReplicator at = member.replicator();
        CompletableFuture<?> writes = CompletableFuture.completedFuture(null);
        for (int i = 0; i < 12; i++) {
            Txn filler = Txn.of(new PutKey(Key.of(ImageFile.COLD_PREFIX.utf8() + i), Value.of("x".repeat(5_500))));
            writes = writes.thenCompose(done -> at.propose(filler));
        }
        writes.whenComplete((done, error) -> loop.after(Duration.ofMillis(20), () -> {
            // The writes of a member that was stopped end after another one has begun.
            if (member.equals(filling)) {
                filling = null;
            }
            cluster.running().forEach(name -> cluster.member(name).replicator().takeSnapshot());
        }));
    }

    /** Adds a member that was never there, that has stopped because it was removed, or that still waits to be added. */
    private void add(String name, String leader) {
        if (cluster.invariants.members().contains(name) || random.nextInt(4) == 0) {
            return;
        }
        if (!cluster.isRunning(name)) {
            cluster.erase(name);
            if (random.nextBoolean()) {
                cluster.startJoining(name);
                return;
            }
            cluster.start(name);
        }
        if (cluster.isRunning(name) && cluster.member(name).raft().getRole() == RaftServer.Role.INACTIVE) {
            ask(leader, new AddLearner(name));
        }
    }

    private void ask(String member, MembershipChange change) {
        if (cluster.isRunning(member)) {
            cluster.member(member).replicator().change(change)
                    .whenComplete((done, error) -> loop.trace(change + ": " + (error == null ? "done" : error)));
        }
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
