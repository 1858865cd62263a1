package dev.roster.server.store.raft.engine;

import dev.roster.server.store.CommandResult;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.ImageFile;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.codec.BatchMachine;
import dev.roster.server.store.raft.MemberAddress;
import dev.roster.server.store.raft.MemberStartException;
import dev.roster.server.store.raft.MemberVersion;
import dev.roster.server.store.raft.MembershipChange;
import dev.roster.server.store.raft.OutsiderException;
import dev.roster.server.store.raft.RaftConfig;
import dev.roster.server.store.raft.consensus.DurableRaftContext;
import dev.roster.server.store.raft.simulation.EventLoop;
import dev.roster.server.store.raft.simulation.SimulatedDisk;
import dev.roster.server.store.raft.simulation.SimulatedNetwork;
import dev.roster.server.store.raft.simulation.SimulatedProcess;
import dev.roster.server.store.state.StateMachine;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/**
 * Up to five real members, and read replicas, with production timeouts, in a {@code @Simulated} test. {@link RaftInvariants} are checked after each
 * of their tasks. A fatal error fails the test, unless the member was removed or its disk has failed.
 */
final class SimulatedCluster {

    static final List<String> FOUNDERS = List.of("m1", "m2", "m3");
    static final List<String> NAMES = List.of("m1", "m2", "m3", "m4", "m5");
    static final List<String> REPLICAS = IntStream.rangeClosed(1, 8).mapToObj(i -> "r" + i).toList();

    /** How long the steps of a scenario may take. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration RETRY = Duration.ofMillis(100);

    final EventLoop loop;
    final SimulatedNetwork network;
    final RaftInvariants invariants = new RaftInvariants();

    private final Path directory;
    private final Map<String, Member> running = new TreeMap<>();
    private final Set<String> stoppedAsRemoved = new TreeSet<>();
    private final Map<String, Throwable> stoppedByDisk = new TreeMap<>();
    private final StateChecks states = new StateChecks();
    private boolean checksStates = true;
    private boolean checksRaft = true;

    record Member(SimulatedProcess process, AtomixReplicator replicator, DurableRaftContext raft) {}

    private SimulatedCluster(Path directory, long seed) {
        this.directory = directory;
        this.loop = EventLoop.begin(seed);
        this.network = new SimulatedNetwork();
    }

    /**
     * Runs a scenario on a cluster of three that has taken a write at each member. When it fails, the trace is printed.
     *
     * @return the trace
     */
    static List<String> run(Path directory, long seed, Consumer<SimulatedCluster> scenario) {
        SimulatedCluster cluster = new SimulatedCluster(directory, seed);
        try {
            FOUNDERS.forEach(founder -> cluster.start(founder, FOUNDERS, false));
            FOUNDERS.forEach(founder -> cluster.put(founder, "first", founder));
            scenario.accept(cluster);
            return cluster.loop.trace();
        } catch (AssertionError | RuntimeException e) {
            cluster.loop.trace().forEach(System.out::println);
            cluster.running.forEach((name, member) -> System.out.println(describe(name, member.raft())));
            throw new AssertionError("roster.simulation.seed=" + seed + ": " + e.getMessage(), e);
        } finally {
            cluster.running().forEach(cluster::kill);
            NAMES.forEach(cluster::erase);
            REPLICAS.forEach(cluster::erase);
        }
    }

    private static String describe(String name, DurableRaftContext raft) {
        return "%s: %s%s in term %d, log %d to %d, committed %d, applied %d, %s".formatted(name, raft.getRole(),
                raft.abstention().isOn() ? " (abstains)" : "", raft.getTerm(), raft.memberLog().firstIndex(),
                raft.memberLog().lastIndex(), raft.getCommitIndex(), raft.getLastApplied(),
                raft.getCluster().getConfiguration());
    }

    /** Starts a member that knows the addresses of all five, and waits for an admin if the cluster does not know it. */
    void start(String name) {
        start(name, NAMES, false);
    }

    /** Starts a member that asks to be added and promoted, as the Helm chart's do. */
    void startJoining(String name) {
        start(name, NAMES, true);
    }

    private void start(String name, List<String> peers, boolean joinsByItself) {
        start(name, configOf(name, peers, joinsByItself));
    }

    RaftConfig configOf(String name, List<String> peers, boolean joinsByItself) {
        List<String> all = Stream.concat(NAMES.stream(), REPLICAS.stream()).toList();
        return new RaftConfig(name, Stream.concat(peers.stream(), Stream.of(name)).distinct()
                .map(peer -> new MemberAddress(peer, "127.0.0.1", 1 + all.indexOf(peer))).toList(),
                "127.0.0.1", directory.resolve(name), RaftConfig.DEFAULT_ELECTION_TIMEOUT,
                RaftConfig.DEFAULT_HEARTBEAT_INTERVAL, RaftConfig.DEFAULT_COMMAND_TIMEOUT, null, MemberVersion.UNNAMED,
                joinsByItself, REPLICAS.contains(name));
    }

    /** Agrees on the data version of a new cluster, with which snapshots have state files. */
    void agreeOnNewestVersion() {
        retry("the data version", () -> member(leader()).replicator().agreeOn(DataVersion.NEWEST, false));
    }

    /** Starts a member on a disk that has faults from the first operation on. An injected error may prevent the start. */
    void startOn(String name, Consumer<SimulatedDisk> faults) {
        start(name, configOf(name, NAMES, false), faults);
    }

    void start(String name, RaftConfig config) {
        start(name, config, _ -> {});
    }

    private void start(String name, RaftConfig config, Consumer<SimulatedDisk> faults) {
        loop.trace("start " + name);
        SimulatedProcess process = new SimulatedProcess(name);
        faults.accept(process.disk());
        stoppedByDisk.remove(name);
        AtomixReplicator replicator;
        try {
            replicator = loop.in(process,
                    () -> AtomixReplicator.start(config, new BatchMachine(StateMachine.empty()),
                            (of, address, messaging) -> network.join(name, address), new SimpleMeterRegistry(),
                            (message, cause) -> fatal(name, process, message, cause)));
        } catch (MemberStartException e) {
            if (process.disk().failures() == 0) {
                throw e;
            }
            loop.trace(name + " stops: " + e.getMessage());
            stoppedByDisk.put(name, e);
            process.kill();
            return;
        }
        RaftNode node = ((MemberEngine) field(replicator, "engine")).node;
        Member member = new Member(process, replicator, (DurableRaftContext) field(node, "raft"));
        Runnable raftChecks = checksRaft ? invariants.observe(name, member.raft()) : () -> {};
        Runnable stateChecks = states.observe(name, member);
        process.afterEachTask(() -> {
            if (checksRaft) {
                raftChecks.run();
            }
            if (checksStates) {
                stateChecks.run();
            }
        });
        stoppedAsRemoved.remove(name);
        running.put(name, member);
    }

    /** Lets a scenario give members different states, as no fault that Raft tolerates does. */
    void allowDifferentStates() {
        checksStates = false;
    }

    /** Lets a scenario begin another history of the log: Raft's invariants and the states are no longer checked. */
    void forgetHistory() {
        checksRaft = false;
        allowDifferentStates();
    }

    /** Returns why a member has stopped after an injected disk error, if it has since its last start. */
    Optional<Throwable> stoppedByDisk(String name) {
        return Optional.ofNullable(stoppedByDisk.get(name));
    }

    private static Object field(Object owner, String name) {
        try {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private void fatal(String name, SimulatedProcess process, String message, Throwable cause) {
        if (!process.isAlive()) {
            return;
        }
        if (process.disk().failures() == 0 || cause instanceof OutsiderException) {
            loop.after(Duration.ZERO, () -> stopAsRemoved(name, process, message, cause));
            return;
        }
        loop.trace("stops: " + message);
        process.halt();
        stoppedByDisk.put(name, new IllegalStateException(message, cause));
        loop.after(Duration.ZERO, () -> {
            if (isRunning(name) && member(name).process() == process) {
                kill(name);
            }
        });
    }

    private void stopAsRemoved(String name, SimulatedProcess process, String message, Throwable cause) {
        // A member that was removed may have been added again.
        if (!(cause instanceof OutsiderException) || !invariants.wasRemoved(name) || REPLICAS.contains(name)) {
            throw new AssertionError(name + " stopped: " + message, cause);
        }
        if (process.isAlive() && isRunning(name)) {
            kill(name);
            stoppedAsRemoved.add(name);
        }
    }

    /** Tells whether a member has found out that it was removed, and stopped. */
    boolean hasStoppedAsRemoved(String name) {
        return stoppedAsRemoved.contains(name);
    }

    void kill(String name) {
        loop.trace("kill " + name);
        Member member = running.remove(name);
        member.process().halt();
        member.raft().close();
        member.process().kill();
    }

    /** Shuts a member down gracefully. */
    void stop(String name) {
        loop.trace("stop " + name);
        Member member = running.remove(name);
        member.process().afterEachTask(() -> {});
        loop.in(member.process(), () -> {
            member.replicator().close();
            return null;
        });
        member.process().kill();
    }

    /** Deletes the data of a member that is not running. */
    void erase(String name) {
        try {
            FileSystemUtils.deleteRecursively(directory.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Deletes the file in which Atomix keeps the term of a member that is not running. */
    void loseTermFile(String name) {
        try {
            Files.deleteIfExists(raftDirectory(name).resolve("roster.meta"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes enough at the leader for a snapshot to replace the beginning of its log, and takes that snapshot. */
    void compactLeadersLog() {
        String leader = leader();
        long before = member(leader).raft().memberLog().lastIndex();
        for (int i = 0; i < 30; i++) {
            put(leader, ImageFile.COLD_PREFIX.utf8() + before + "/" + i, "x".repeat(5_000));
        }
        retry("a snapshot", () -> member(leader).replicator().takeSnapshot());
        if (member(leader).raft().memberLog().firstIndex() <= before + 1) {
            throw new AssertionError("the log still has entry " + (before + 1));
        }
    }

    /** Returns where a member keeps its log. */
    Path raftDirectory(String name) {
        return directory.resolve(name).resolve("raft");
    }

    List<String> running() {
        return List.copyOf(running.keySet());
    }

    boolean isRunning(String name) {
        return running.containsKey(name);
    }

    Member member(String name) {
        return running.get(name);
    }

    /** Returns the running member that leads in the latest term. */
    Optional<String> currentLeader() {
        return running.keySet().stream().filter(name -> member(name).raft().isLeader())
                .max(Comparator.comparingLong(name -> member(name).raft().getTerm()));
    }

    /** Waits for a leader. */
    String leader() {
        await("a leader", () -> currentLeader().isPresent());
        return currentLeader().orElseThrow();
    }

    /** Returns the founders that do not lead. */
    List<String> followers() {
        String leader = leader();
        return FOUNDERS.stream().filter(name -> !name.equals(leader)).toList();
    }

    CompletableFuture<CommandResult> propose(String by, String key, String value) {
        return member(by).replicator().propose(Txn.of(new PutKey(Key.of(key), Value.of(value))));
    }

    /** Writes until it is acknowledged. */
    void put(String by, String key, String value) {
        retry("a write at " + by, () -> propose(by, key, value));
    }

    /** Returns what the replica of a member has, or null. */
    String get(String at, String key) {
        return member(at).replicator().stateMachine().view().find(Key.of(key)).map(found -> found.value().utf8())
                .orElse(null);
    }

    /** Asks the leader for a change, once. */
    CompletableFuture<Void> ask(MembershipChange change) {
        return member(leader()).replicator().change(change);
    }

    /** Asks the leader for a change until it is made. */
    void change(MembershipChange change) {
        retry(change.toString(), () -> ask(change));
    }

    /** Adds a learner, starts it, and waits until it has the log. */
    void addLearner(String name) {
        change(new MembershipChange.AddLearner(name));
        start(name);
        put(name, "first", name);
        loop.run(Duration.ofSeconds(2));
    }

    private void retry(String what, Supplier<CompletableFuture<?>> attempt) {
        long end = loop.nanoTime() + PATIENCE.toNanos();
        while (!succeeds(attempt.get())) {
            if (loop.nanoTime() > end) {
                throw new AssertionError(what + " did not succeed within " + PATIENCE);
            }
            loop.run(RETRY);
        }
    }

    /** Waits for a call to end, and tells how it did. */
    boolean succeeds(CompletableFuture<?> call) {
        await("the end of a call", call::isDone);
        return !call.isCompletedExceptionally();
    }

    /** Fails the test in an event of its own, since a future would swallow the error. */
    void fail(String violation) {
        loop.after(Duration.ZERO, () -> {
            throw new AssertionError(violation);
        });
    }

    /** Runs a check ten times a second. */
    void checkRegularly(Runnable check) {
        loop.after(Duration.ofMillis(100), () -> {
            check.run();
            checkRegularly(check);
        });
    }

    void await(String what, BooleanSupplier condition) {
        await(what, PATIENCE, condition);
    }

    void await(String what, Duration limit, BooleanSupplier condition) {
        if (!loop.runUntil(condition, limit)) {
            throw new AssertionError("waited " + limit.toMillis() + " ms in vain for " + what);
        }
    }
}
