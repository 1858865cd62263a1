package dev.roster.server.store.raft;

import dev.roster.server.store.raft.MembershipChange.AddLearner;
import dev.roster.server.store.raft.MembershipChange.Promote;
import dev.roster.server.store.raft.MembershipChange.Remove;
import dev.roster.server.store.raft.MembershipChange.TransferLeadership;
import dev.roster.server.store.raft.simulation.EventLoop;
import dev.roster.server.store.raft.simulation.SimulatedNetwork;
import dev.roster.server.store.raft.simulation.SimulatedProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Brings faults and operators' commands to a {@link SimulatedCluster}. Faults end by themselves after a random time, so they
 * overlap. Each seed leaves some kinds out, so that the others meet more often (swarm testing, Groce et al. 2012).
 */
final class RandomFaults {

    /** Longer than a request may take, so that responses come both before and after its timeout. */
    private static final int LONGEST_MILLIS = 8_000;

    /** After the faults, delayed responses may take 8 s to arrive, and lost requests 5 s to time out. */
    static final Duration RECOVERY = RaftConfig.DEFAULT_ELECTION_TIMEOUT.multipliedBy(20);

    private final SimulatedCluster cluster;
    private final SimulatedClients clients;
    private final EventLoop loop;
    private final SimulatedNetwork network;
    private final Random random;
    private final List<Fault> kinds = new ArrayList<>();
    private boolean ended;

    private enum Fault {
        ISOLATE, PARTITION, CUT_ONE_WAY, REORDER, LOSE, LOSE_RESPONSES, RESET, LATE_RESPONSES, PAUSE, SLOW_SYNC, KILL, RESTART, RESTART_MAJORITY, BARE_MAJORITY, START_ALL, LOSE_DATA, SNAPSHOT, TRANSFER, GROW, PROMOTE, REMOVE, IDLE
    }

    RandomFaults(SimulatedCluster cluster, SimulatedClients clients) {
        this.cluster = cluster;
        this.clients = clients;
        this.loop = cluster.loop;
        this.network = cluster.network;
        this.random = loop.random();
        for (Fault kind : Fault.values()) {
            int weight = kind == Fault.START_ALL ? 2 : random.nextInt(3);
            kinds.addAll(Collections.nCopies(weight, kind));
        }
    }

    /** Brings one fault, and lets time pass: often so little that the next one meets its first effects. */
    void next() {
        if (cluster.running().size() * 2 <= cluster.invariants.members().size() && random.nextBoolean()
                || cluster.running().isEmpty()) {
            startAll();
        }
        Fault fault = pick(kinds);
        String leader = cluster.currentLeader().orElseGet(() -> pick(cluster.running()));
        String victim = random.nextInt(3) == 0 ? leader : pick(cluster.running());
        loop.trace(fault + " " + victim);
        bring(fault, victim, leader);
        loop.run(upTo(random.nextInt(3) == 0 ? 30 : 4_000));
    }

    private void bring(Fault fault, String victim, String leader) {
        String other = pick(SimulatedCluster.NAMES);
        SimulatedProcess process = cluster.member(victim).process();
        switch (fault) {
            case ISOLATE -> forAWhile(network.partition(List.of(victim)));
            case PARTITION -> forAWhile(network.partition(List.of(victim, other, pick(SimulatedCluster.NAMES))));
            case CUT_ONE_WAY -> forAWhile(
                    network.lose(message -> message.from().equals(victim) && message.to().equals(other)));
            case REORDER -> forAWhile(network.delay(message -> upTo(200)));
            case LOSE -> forAWhile(network.lose(message -> random.nextInt(20) == 0));
            case LOSE_RESPONSES -> forAWhile(
                    network.lose(message -> message.isResponse() && message.is("append") && random.nextInt(3) == 0));
            case RESET -> forAWhile(network.reset(message -> random.nextInt(message.isResponse() ? 4 : 20) == 0));
            case LATE_RESPONSES -> forAWhile(network.delay(message -> message.isResponse()
                    && message.from().equals(victim) ? upTo(LONGEST_MILLIS) : Duration.ZERO));
            case PAUSE -> process.pause(upTo(LONGEST_MILLIS));
            case SLOW_SYNC -> {
                process.syncTakes(upTo(random.nextBoolean() ? 100 : 1_000));
                forAWhile(() -> process.syncTakes(Duration.ofMillis(1)));
            }
            case KILL -> cluster.kill(victim);
            case RESTART -> restart(victim);
            case RESTART_MAJORITY -> {
                cluster.running().forEach(cluster::kill);
                cluster.invariants.members().stream().filter(name -> !name.equals(victim)).forEach(cluster::start);
            }
            case BARE_MAJORITY -> leaveABareMajority(victim);
            case START_ALL -> startAll();
            case LOSE_DATA -> loseData(victim);
            case SNAPSHOT -> cluster.running().stream().filter(name -> name.equals(victim) || random.nextBoolean())
                    .forEach(name -> cluster.member(name).replicator().takeSnapshot());
            case TRANSFER -> {
                ask(leader, new TransferLeadership(pick(cluster.invariants.voters())));
                if (random.nextBoolean()) {
                    loop.run(upTo(1_000));
                    ask(victim, new TransferLeadership(leader));
                }
            }
            case GROW -> SimulatedCluster.NAMES.forEach(name -> add(name, leader));
            case PROMOTE -> cluster.invariants.members().forEach(name -> ask(leader, new Promote(name)));
            case REMOVE -> {
                ask(leader, new Remove(victim));
                if (random.nextInt(3) == 0) {
                    ask(leader, new Remove(other));
                }
            }
            case IDLE -> {
                clients.setActive(false);
                forAWhile(() -> clients.setActive(!ended));
            }
        }
    }

    private void restart(String name) {
        if (random.nextBoolean()) {
            cluster.kill(name);
        } else {
            cluster.stop(name);
        }
        cluster.start(name);
    }

    private void startAll() {
        cluster.invariants.members().stream().filter(name -> !cluster.isRunning(name)).forEach(cluster::start);
    }

    /** Ends the other faults, and leaves as few members running as are a majority, or restarts those. They have to take a write. */
    private void leaveABareMajority(String firstToGo) {
        List<String> left = new ArrayList<>(cluster.invariants.members());
        Collections.shuffle(left, random);
        for (String name : Stream.concat(Stream.of(firstToGo), List.copyOf(left).stream()).toList()) {
            if (left.remove(name) && !cluster.invariants.areAMajority(left)) {
                left.add(name);
            }
        }
        boolean restart = random.nextBoolean();
        cluster.running().stream().filter(name -> restart || !left.contains(name)).forEach(cluster::kill);
        heal();
        if (restart) {
            // While the first leader takes office.
            loop.after(Duration.ofSeconds(3),
                    network.reset(message -> message.isResponse() && message.is("append") && random.nextInt(3) == 0));
        }
        left.stream().filter(name -> !cluster.isRunning(name)).forEach(cluster::start);
        long end = loop.nanoTime() + RECOVERY.toNanos();
        // A change that was under way may still make them a minority.
        while (cluster.invariants.areAMajority(cluster.running()) && !takesAWrite(pick(cluster.running()))) {
            if (loop.nanoTime() > end) {
                throw new AssertionError("the majority " + cluster.running() + " takes no write");
            }
        }
    }

    /** A member that finds out meanwhile that it was removed stops, and never responds. */
    private boolean takesAWrite(String name) {
        CompletableFuture<?> write = cluster.propose(name, "majority", "runs");
        cluster.await("the end of a write", () -> write.isDone() || !cluster.isRunning(name));
        return write.isDone() && !write.isCompletedExceptionally();
    }

    /** Raft survives a lost disk only while the others are a majority, so this happens in a healthy cluster, and alone. */
    private void loseData(String name) {
        if (!cluster.invariants.members().contains(name)) {
            return;
        }
        // Once in a run: it takes long, and ends the other faults.
        kinds.removeIf(Fault.LOSE_DATA::equals);
        heal();
        startAll();
        loop.run(Duration.ofMillis(2 * LONGEST_MILLIS));
        if (cluster.invariants.voters().size() >= 3 && cluster.invariants.members().contains(name)
                && cluster.invariants.members().stream().allMatch(cluster::isRunning)) {
            cluster.kill(name);
            cluster.erase(name);
            cluster.start(name);
            cluster.put(name, "recovered", name);
            cluster.await(name + " to vote again", () -> !cluster.member(name).raft().abstention().isOn());
        }
    }

    /** Adds a member that was never there, or that has stopped because it was removed. */
    private void add(String name, String leader) {
        if (cluster.isRunning(name) || cluster.invariants.members().contains(name) || random.nextInt(4) == 0) {
            return;
        }
        cluster.erase(name);
        if (random.nextBoolean()) {
            cluster.startJoining(name);
        } else {
            cluster.start(name);
            ask(leader, new AddLearner(name));
        }
    }

    private void ask(String member, MembershipChange change) {
        if (cluster.isRunning(member)) {
            cluster.member(member).replicator().change(change)
                    .whenComplete((done, error) -> loop.trace(change + ": " + (error == null ? "done" : error)));
        }
    }

    /** Ends all faults, and stops the clients. */
    void end() {
        ended = true;
        clients.setActive(false);
        heal();
        startAll();
        loop.trace("the faults have ended");
    }

    private void heal() {
        network.heal();
        for (String name : cluster.running()) {
            cluster.member(name).process().pause(Duration.ZERO);
            cluster.member(name).process().syncTakes(Duration.ofMillis(1));
        }
    }

    private void forAWhile(Runnable undo) {
        loop.after(upTo(LONGEST_MILLIS), undo);
    }

    private Duration upTo(int millis) {
        return Duration.ofMillis(random.nextInt(millis));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
