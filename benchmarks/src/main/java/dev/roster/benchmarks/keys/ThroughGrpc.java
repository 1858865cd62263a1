package dev.roster.benchmarks.keys;

import dev.roster.benchmarks.etcd.EtcdGroup;
import dev.roster.benchmarks.keys.Cluster.Measured;
import dev.roster.benchmarks.measure.WorkDirectory;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Roster beside etcd through etcd's gRPC API. Both run all the time, and take turns for each row of the table. Both sync every
 * write and take clients without credentials; Roster's security is on. Arguments, with their defaults:
 *
 * <ul>
 * <li>{@code members=1,3 operations=put,get,range,watch connections=1,16,64,256}: the rows
 * <li>{@code operations=delete,revoke}: rows that only run on request. Instead of the p99 they show the longest write
 * during a {@link LargeDeletion}
 * <li>{@code seconds=3}: for each server and row
 * <li>{@code warm-up=12}: seconds of each operation before one Roster is measured; three get twice as many
 * <li>{@code recordings=DIRECTORY}: a flight recording of each operation and member of Roster, without the warm-up
 * <li>{@code --name=value}, {@code -Xoption}: properties of Roster, and options of its JVM
 * </ul>
 */
public final class ThroughGrpc {

    /** Few and many in turn, so that what is compiled has seen both. */
    private static final List<Integer> WARM_UP_CONNECTIONS = List.of(64, 1, 256, 16, 64, 1);

    private ThroughGrpc() {}

    /** Prints the table. Times are those of one request, or of one event for one watcher. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Settings settings = new Settings(args);
        System.out.println("| Members | Operation | Connections | Roster /s | etcd /s | Ratio | p99 ms, Roster | etcd "
                + "| Processor us, Roster | etcd | Client us, Roster | etcd |\n" + "| --- ".repeat(12) + "|");
        for (int members : settings.members()) {
            List<Integer> ports = new ArrayList<>();
            try (WorkDirectory work = WorkDirectory.of(new String[0], 0, "through-grpc");
                    RosterCluster ours = startRoster(members, ports, settings);
                    EtcdGroup theirs = EtcdGroup.start(work.path(), members)) {
                Cluster roster = Cluster.filled(ports,
                        ours.members().stream().map(member -> ProcessHandle.of(member.pid()).orElseThrow()).toList());
                Cluster etcd = Cluster.filled(theirs.clientPorts(), theirs.processes());
                for (Operation operation : settings.operations()) {
                    compare(operation, roster, etcd, settings);
                }
                for (String deletion : settings.deletions()) {
                    boolean byLease = deletion.equals("revoke");
                    System.out.printf("| %d | longest put during %s | 1 | | | | %.0f | %.0f | | | | |%n", members,
                            deletion,
                            LargeDeletion.longestWriteMillis(roster, byLease),
                            LargeDeletion.longestWriteMillis(etcd, byLease));
                }
            }
        }
    }

    private static RosterCluster startRoster(int members, List<Integer> ports, Settings settings) {
        return RosterCluster.start(members, member -> {
            ports.add(FreePorts.next());
            // The options are those of registry-server/jvm.options that matter for speed.
            settings.applyTo(member.untunedJvm().jvmOptions("-XX:MaxGCPauseMillis=50", "-XX:+PerfDisableSharedMem")
                    .property("roster.protocol.enabled", "etcd").property("roster.protocol.anonymous-role", "editor")
                    .property("roster.protocol.etcd.port", ports.getLast().toString()));
        });
    }

    private static void compare(Operation operation, Cluster roster, Cluster etcd, Settings settings)
            throws IOException, InterruptedException {
        int members = roster.ports().size();
        String name = operation.name().toLowerCase(Locale.ROOT);
        Duration step = settings.warmUp(members).dividedBy(WARM_UP_CONNECTIONS.size());
        for (int connections : WARM_UP_CONNECTIONS) {
            roster.measure(operation, connections, step);
        }
        // etcd has nothing to compile: one step fills its caches.
        etcd.measure(operation, WARM_UP_CONNECTIONS.getFirst(), step);
        Optional<Path> recordings = settings.recordings();
        if (recordings.isPresent()) {
            Path file = Files.createDirectories(recordings.get()).resolve(name + "-" + members + "-%p.jfr");
            jcmd(roster, "JFR.start name=" + name + " settings=profile filename=" + file);
        }
        for (int connections : settings.connections()) {
            System.out.printf("| %d | %s | %d ", members, name, connections);
            print(roster.measure(operation, connections, settings.measured()),
                    etcd.measure(operation, connections, settings.measured()));
        }
        if (recordings.isPresent()) {
            jcmd(roster, "JFR.stop name=" + name);
        }
    }

    private static void print(Measured roster, Measured etcd) {
        double ours = roster.latencies().perSecond();
        double theirs = etcd.latencies().perSecond();
        System.out.printf(Locale.ROOT, "| %,.0f | %,.0f | %.2f | %.1f | %.1f | %,.1f | %,.1f | %.1f | %.1f |%n", ours,
                theirs,
                ours / theirs, roster.latencies().millis(0.99), etcd.latencies().millis(0.99), roster.serverMicros(),
                etcd.serverMicros(), roster.clientMicros(), etcd.clientMicros());
    }

    private static void jcmd(Cluster cluster, String command) throws IOException, InterruptedException {
        String program = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        for (ProcessHandle member : cluster.processes()) {
            if (new ProcessBuilder(program, Long.toString(member.pid()), command).inheritIO()
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor() != 0) {
                throw new IOException("jcmd " + command + " has failed");
            }
        }
    }
}
