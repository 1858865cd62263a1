package dev.roster.server.store.raft.engine;

import dev.roster.server.store.raft.RaftConfig;
import dev.roster.server.store.raft.consensus.DurableRaftContext;
import dev.roster.server.store.raft.engine.SimulatedCluster.Member;
import dev.roster.server.store.raft.simulation.EventLoop;
import dev.roster.server.store.raft.simulation.SimulatedDisk.Kind;
import dev.roster.server.store.raft.simulation.SimulatedDisk.Operation;
import dev.roster.server.store.raft.simulation.SimulatedNetwork;
import dev.roster.server.store.raft.simulation.SimulatedNetwork.Message;
import dev.roster.server.store.raft.simulation.SimulatedProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * Brings faults to a {@link SimulatedCluster} while a {@link RandomOperator} works on it. Faults end by themselves after a random time, so they
 * overlap. Each seed leaves some kinds out, so that the others meet more often (swarm testing, Groce et al. 2012).
 *
 * <p>An election, a change of members or the transfer of a snapshot takes milliseconds, which a fault at a random time would
 * rarely hit. So the first message of such a step may also trigger a fault.
 */
final class RandomFaults {

    /** Longer than a request may take, so that responses come both before and after its timeout. */
    private static final int LONGEST_MILLIS = 8_000;

    /** Outlasts Atomix's failure detector and its back-off. */
    private static final int LONG_OUTAGE_MILLIS = 30_000;

    /** After the faults, delayed responses may take 8 s to arrive, and lost requests 5 s to time out. */
    static final Duration RECOVERY = RaftConfig.DEFAULT_ELECTION_TIMEOUT.multipliedBy(20);

    private static final List<String> CALLS = List.of("append", "configure", "install", "offer", "hold", "piece",
            "vote", "transfer");
    private static final List<Fault> TRIGGERED = List.of(Fault.ISOLATE, Fault.ISOLATE, Fault.PARTITION, Fault.MUTE,
            Fault.MUTE, Fault.RESET, Fault.PAUSE, Fault.CRASH, Fault.CRASH);

    private final SimulatedCluster cluster;
    private final SimulatedClients clients;
    private final EventLoop loop;
    private final SimulatedNetwork network;
    private final Random random;
    private final List<Fault> kinds = new ArrayList<>();
    private final RandomOperator operator;
    private final List<String> triggers;
    private final Set<Step> seen = new HashSet<>();
    private final List<String> crashed = new ArrayList<>();
    private String lastVictim = "";
    private boolean armed;
    private int heals;
    private boolean ended;

    private enum Fault {
        // Of the network
        ISOLATE, PARTITION, CUT_ONE_WAY, MUTE, DEAF, CUT_ONE_CALL, REORDER, LOSE, LOSE_RESPONSES, RESET, LATE_RESPONSES,
        // Of processes and disks
        PAUSE, SLOW_SYNC, SLOW_DISK, HUNG_DISK, DISK_ERROR, KILL, CRASH, RESTART, RESTART_MAJORITY, BARE_MAJORITY, START_ALL, LOSE_TERM, LOSE_DATA,
        // Of clients
        IDLE
    }

    /** The messages of one kind that a process sends while {@code state} stays the same. */
    private record Step(Member sender, String subject, boolean isResponse, Object state) {}

    RandomFaults(SimulatedCluster cluster, SimulatedClients clients) {
        this.cluster = cluster;
        this.clients = clients;
        this.loop = cluster.loop;
        this.network = cluster.network;
        this.random = loop.random();
        for (Fault kind : Fault.values()) {
            kinds.addAll(Collections.nCopies(kind == Fault.START_ALL ? 2 : random.nextInt(3), kind));
        }
        this.operator = new RandomOperator(cluster);
        this.triggers = CALLS.stream().filter(call -> random.nextInt(3) > 0).toList();
        network.observe((message, payload) -> mayTrigger(message));
    }

    /** Brings one fault, and lets time pass: often so little that the next one meets its first effects. */
    void next() {
        armed = true;
        if (random.nextBoolean()) {
            // A start can make another member crash.
            List<String> restarting = List.copyOf(crashed);
            crashed.clear();
            restarting.stream().filter(name -> !cluster.isRunning(name)).forEach(cluster::start);
        }
        if (cluster.running().size() * 2 <= cluster.invariants.members().size() && random.nextBoolean()
                || cluster.running().isEmpty()) {
            startAll();
        }
        Fault fault = pick(kinds);
        String leader = cluster.currentLeader().orElseGet(() -> pick(cluster.running()));
        String victim = random.nextInt(3) == 0 ? leader : pick(cluster.running());
        if (random.nextInt(4) == 0 && cluster.isRunning(lastVictim)) {
            victim = lastVictim;
        }
        loop.trace(fault + " " + victim);
        bring(fault, victim, pick(SimulatedCluster.NAMES));
        operator.next();
        loop.run(upTo(random.nextInt(3) == 0 ? 30 : 4_000));
    }

    /** Brings at most one fault on top of each of {@link #next}: before the message leaves, or a few messages later. */
    private void mayTrigger(Message message) {
        Member sender = cluster.member(message.from());
        if (sender == null || triggers.stream().noneMatch(message::is)) {
            return;
        }
        if (!seen.add(new Step(sender, message.subject(), message.isResponse(), stateOf(sender.raft(), message)))
                || !armed || !cluster.isRunning(message.to()) || random.nextInt(4) > 0) {
            return;
        }
        armed = false;
        Fault fault = pick(TRIGGERED);
        int heals = this.heals;
        Runnable action = () -> {
            if (cluster.member(message.from()) == sender && heals == this.heals) {
                loop.trace(fault + " " + message.from() + " at " + message.subject() + " to " + message.to());
                bring(fault, message.from(), message.to());
            }
        };
        if (random.nextBoolean()) {
            action.run();
        } else {
            loop.after(Duration.ofNanos(random.nextInt(5_000_000)), action);
        }
    }

    /** Each piece of a snapshot is a step. Appends flow all the time, so only the first ones of a process are. */
    private static Object stateOf(DurableRaftContext raft, Message message) {
        if (message.is("install") || message.is("piece")) {
            return Arrays.hashCode(message.request());
        }
        return message.is("append")
                ? List.of()
                : List.of(raft.getTerm(), raft.getCluster().getMembers().size(),
                        raft.getCluster().getActiveMemberStates().size());
    }

    private void bring(Fault fault, String victim, String other) {
        SimulatedProcess process = cluster.member(victim).process();
        lastVictim = victim;
        switch (fault) {
            case ISOLATE -> forAWhile(network.partition(List.of(victim)));
            case PARTITION -> forAWhile(network.partition(List.of(victim, other, pick(SimulatedCluster.NAMES))));
            case CUT_ONE_WAY -> forAWhile(
                    network.lose(message -> message.from().equals(victim) && message.to().equals(other)));
            case MUTE -> forAWhile(cut(message -> message.from().equals(victim)));
            // As when its name does not resolve.
            case DEAF -> forAWhile(cut(message -> message.to().equals(victim) && !message.isResponse()));
            // As when one of the connections to a member hangs.
            case CUT_ONE_CALL -> {
                String call = random.nextBoolean() ? "membership" : pick(CALLS);
                loop.after(upTo(LONG_OUTAGE_MILLIS), cut(message -> message.concerns(victim) && message.is(call)));
            }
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
            case SLOW_DISK -> {
                Kind slow = pick(List.of(Kind.values()));
                process.disk().delay(operation -> operation.kind() == slow ? upTo(10) : Duration.ZERO);
                forAWhile(() -> process.disk().delay(_ -> Duration.ZERO));
            }
            case HUNG_DISK -> {
                // The operation cannot be cut short, so it ends before the recovery is expected.
                Duration hang = upTo(LONGEST_MILLIS);
                Predicate<Operation> hangs = oneOperation();
                process.disk().delay(operation -> hangs.test(operation) ? hang : Duration.ZERO);
            }
            case DISK_ERROR -> {
                process.disk().failIf(oneOperation());
                crashed.add(victim);
            }
            case KILL -> cluster.kill(victim);
            case CRASH -> crash(victim);
            case RESTART -> restart(victim);
            case RESTART_MAJORITY -> {
                cluster.running().forEach(cluster::kill);
                cluster.invariants.members().stream().filter(name -> !name.equals(victim)).forEach(cluster::start);
            }
            case BARE_MAJORITY -> leaveABareMajority();
            case START_ALL -> startAll();
            case LOSE_TERM -> {
                cluster.kill(victim);
                cluster.loseTermFile(victim);
                cluster.start(victim);
            }
            case LOSE_DATA -> loseData(victim);
            case IDLE -> {
                clients.setActive(false);
                forAWhile(() -> clients.setActive(!ended));
            }
        }
    }

    /** Matches one of the next operations of one kind. */
    private Predicate<Operation> oneOperation() {
        Kind kind = pick(List.of(Kind.values()));
        AtomicInteger left = new AtomicInteger(1 + random.nextInt(8));
        return operation -> operation.kind() == kind && left.decrementAndGet() == 0;
    }

    /** Loses messages, silently or with their connection; returns what ends that. */
    private Runnable cut(Predicate<Message> which) {
        return random.nextBoolean() ? network.lose(which) : network.reset(which);
    }

    /** Kills a member after its present task, whose messages are lost. It is restarted soon. */
    private void crash(String name) {
        Member member = cluster.member(name);
        Runnable undo = network.partition(List.of(name));
        loop.after(Duration.ZERO, () -> {
            undo.run();
            if (cluster.member(name) == member) {
                cluster.kill(name);
                crashed.add(name);
            }
        });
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
    private void leaveABareMajority() {
        List<String> left = new ArrayList<>(cluster.invariants.members());
        Collections.shuffle(left, random);
        if (random.nextBoolean()) {
            // Those that know least are left.
            left.sort(Comparator.comparingLong(
                    name -> cluster.isRunning(name) ? -cluster.member(name).raft().getCommitIndex() : 0));
        }
        for (String name : List.copyOf(left)) {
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
                if (aPromotionBlocksTheElection()) {
                    return;
                }
                throw new AssertionError("the majority " + cluster.running() + " takes no write");
            }
        }
    }

    /**
     * A limit of Raft with learners: a member has an uncommitted promotion, so it needs the learner's vote. The learner
     * denies it, because it has entries of a later term, and cannot campaign itself. Another voter has to come back.
     */
    private boolean aPromotionBlocksTheElection() {
        List<DurableRaftContext> running = cluster.running().stream().map(name -> cluster.member(name).raft()).toList();
        return running.stream().filter(learner -> !cluster.invariants.voters().contains(learner.localMemberId().id()))
                .anyMatch(learner -> running.stream()
                        .anyMatch(voter -> voter.configuration().isVoter(learner.localMemberId())
                                && lastTerm(voter) < lastTerm(learner)));
    }

    private static long lastTerm(DurableRaftContext raft) {
        var last = raft.getLogWriter().getLastEntry();
        return last == null ? raft.snapshots().boundary().term() : last.entry().term();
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
        clients.setActive(false);
        loop.run(Duration.ofMillis(2 * LONGEST_MILLIS));
        clients.setActive(true);
        if (cluster.invariants.voters().size() >= 3 && cluster.invariants.members().contains(name)
                && cluster.invariants.members().stream().allMatch(cluster::isRunning)) {
            cluster.kill(name);
            cluster.erase(name);
            if (random.nextBoolean()) {
                operator.compact(cluster.leader());
                loop.run(upTo(2_000));
            }
            cluster.start(name);
            cluster.put(name, "recovered", name);
            cluster.await(name + " to vote again", () -> !cluster.member(name).raft().abstention().isOn());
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
        armed = false;
        heals++;
        network.heal();
        for (String name : cluster.running()) {
            cluster.member(name).process().pause(Duration.ZERO);
            cluster.member(name).process().syncTakes(Duration.ofMillis(1));
            cluster.member(name).process().disk().delay(_ -> Duration.ZERO);
            cluster.member(name).process().disk().failIf(_ -> false);
        }
    }

    private void forAWhile(Runnable undo) {
        loop.after(upTo(random.nextInt(6) == 0 ? LONG_OUTAGE_MILLIS : LONGEST_MILLIS), undo);
    }

    private Duration upTo(int millis) {
        return Duration.ofMillis(random.nextInt(millis));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
