package dev.roster.benchmarks.zookeeper;

import dev.roster.benchmarks.measure.RatioTable;
import dev.roster.benchmarks.measure.WaitingClients;
import dev.roster.benchmarks.measure.WorkDirectory;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.server.ZooKeeperServerMain;

/**
 * Writes and reads of znodes by ZooKeeper's client, at ZooKeeper and at Roster. Each is a single server in a process of its own, asks
 * for no credentials, and syncs a write to the same disk before it answers.
 *
 * <p>Arguments: seconds of warm-up for each server (30), rounds of a second (5), directory (a temporary one).
 */
public final class BesideZooKeeper {

    private static final int CLIENTS = 64;

    private BesideZooKeeper() {}

    /** Runs the benchmark and prints a table. */
    public static void main(String[] args) throws Exception {
        Duration warmUp = Duration.ofSeconds(args.length > 0 ? Long.parseLong(args[0]) : 30);
        int rounds = args.length > 1 ? Integer.parseInt(args[1]) : 5;
        try (WorkDirectory work = WorkDirectory.of(args, 2, "beside-zookeeper")) {
            run(work.path(), warmUp, new RatioTable(System.out, "ZooKeeper", "znodes", 1, rounds, ZnodeCalls.ZNODES));
        }
        System.exit(0);
    }

    /** Prints the table. */
    public static void run(Path directory, Duration warmUp, RatioTable table) throws Exception {
        int theirPort = FreePorts.next();
        int ourPort = FreePorts.next();
        Process rival = startZooKeeper(Files.createDirectories(directory.resolve("zookeeper")), theirPort);
        try (RosterProcess roster = RosterProcess.builder().untunedJvm()
                .property("roster.protocol.anonymous-role", "editor")
                .property("roster.protocol.enabled", "zookeeper")
                .property("roster.protocol.zookeeper.port", Integer.toString(ourPort))
                .dataDirectory(directory.resolve("roster")).build().start().awaitReady();
                ZnodeCalls their = new ZnodeCalls(rival.toHandle(), theirPort);
                ZnodeCalls our = new ZnodeCalls(ProcessHandle.of(roster.pid()).orElseThrow(), ourPort)) {
            for (ZnodeCalls calls : List.of(their, our)) {
                WaitingClients.measure(CLIENTS, ZnodeCalls.ZNODES, warmUp.toNanos(),
                        i -> calls.set(i).thenCompose(_ -> calls.get(i)).thenCompose(_ -> calls.createAndDelete(i)));
            }
            table.printHeading();
            table.compare("setData", List.of(their.asked(their::set), our.asked(our::set)), 1, 16, CLIENTS);
            table.compare("create and delete",
                    List.of(their.asked(their::createAndDelete), our.asked(our::createAndDelete)), 1, CLIENTS);
            table.compare("getData", List.of(their.asked(their::get), our.asked(our::get)), 1, CLIENTS);
        } finally {
            rival.destroyForcibly().onExit().join();
        }
    }

    private static Process startZooKeeper(Path directory, int port) throws IOException {
        Path settings = Files.write(directory.resolve("zoo.cfg"),
                List.of("tickTime=2000", "dataDir=./data", "clientPort=" + port,
                        "clientPortAddress=127.0.0.1", "admin.enableServer=false"));
        return new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
                System.getProperty("java.class.path"),
                ZooKeeperServerMain.class.getName(), settings.toAbsolutePath().toString()).directory(directory.toFile())
                .redirectErrorStream(true).redirectOutput(directory.resolve("output").toFile()).start();
    }
}
