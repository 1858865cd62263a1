package dev.roster.benchmarks.server;

import dev.roster.benchmarks.etcd.EtcdGroup;
import dev.roster.benchmarks.keys.Cluster;
import dev.roster.benchmarks.keys.Operation;
import dev.roster.benchmarks.measure.ProcessorUse;
import dev.roster.benchmarks.measure.RatioTable;
import dev.roster.benchmarks.measure.WorkDirectory;
import dev.roster.benchmarks.nacos.BesideNacos;
import dev.roster.benchmarks.zookeeper.BesideZooKeeper;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/**
 * Writes beside etcd on one and three members, then beside ZooKeeper and Nacos, and the time to start. Both servers run all
 * the time and take turns; a cell is the median ratio of the rounds, with the lowest and highest.
 *
 * <p>Roster's security and audit log are on, and its members use TLS; etcd has neither. Registrations and publications are
 * new ones, sent with an editor's token, and are compared to a put at etcd's JSON gateway. Puts have 256 bytes and use the
 * anonymous role. A single client talks to the leader, and more are spread over all members.
 *
 * <p>Arguments: cluster sizes (1,3), seconds of warm-up for each operation and member (40), rounds of two seconds (3), the
 * directory of an unpacked Nacos 2 (none).
 */
public final class Writes {
    private static final List<Integer> CLIENTS = List.of(1, 16, 64);
    private static final Duration ROUND = Duration.ofSeconds(2);
    private static final Duration TEN_SECONDS = Duration.ofSeconds(10);

    private final int members;
    private final Duration warmUp;
    private final int rounds;
    private final WriteRequests requests = new WriteRequests();

    private interface Rate {
        double measure(int clients, Duration duration) throws IOException;
    }

    private Writes(int members, Duration warmUp, int rounds) {
        this.members = members;
        this.warmUp = warmUp.multipliedBy(members);
        this.rounds = rounds;
    }

    /** Runs the benchmark and prints its tables. */
    public static void main(String[] args) throws Exception {
        Duration warmUp = Duration.ofSeconds(args.length > 1 ? Long.parseLong(args[1]) : 40);
        int rounds = args.length > 2 ? Integer.parseInt(args[2]) : 3;
        try (WorkDirectory work = WorkDirectory.of(new String[0], 0, "writes")) {
            System.out.println("| Members | Operation | Ratio to etcd, 1 / 16 / 64 clients | Roster, per second |");
            System.out.println("| ---: | --- | ---: | ---: |");
            for (String size : (args.length > 0 ? args[0] : "1,3").split(",", -1)) {
                new Writes(Integer.parseInt(size), warmUp, rounds).run(work.path());
            }
            System.out.println();
            BesideZooKeeper.run(work.path(), warmUp,
                    new RatioTable(System.out, "ZooKeeper", "znodes", 1, rounds, 1024));
            System.out.println();
            IdleServer.print(System.out, rounds, Files.createTempDirectory(work.path(), "start"));
        }
        if (args.length > 3) {
            BesideNacos.main(new String[]{args[3]});
        }
        System.exit(0);
    }

    private void run(Path directory) throws IOException, InterruptedException {
        List<Integer> ports = new ArrayList<>();
        try (EtcdGroup theirs = EtcdGroup.start(directory, members);
                RosterCluster ours = RosterCluster.start(members, member -> {
                    ports.add(FreePorts.next());
                    member.untunedJvm()
                            .property("roster.protocol.enabled", "etcd")
                            .property("roster.protocol.anonymous-role", "editor")
                            .property("roster.protocol.etcd.port", ports.getLast().toString());
                })) {
            List<ProcessHandle> processes = processes(ours);
            Cluster roster = Cluster.filled(ports, processes);
            Cluster etcd = Cluster.filled(theirs.clientPorts(), theirs.processes());
            compare("put by gRPC", processes, grpcPuts(roster), grpcPuts(etcd));

            ProcessorUse idleRoster = ProcessorUse.of(processes);
            ProcessorUse idleEtcd = ProcessorUse.of(etcd.processes());
            Thread.sleep(TEN_SECONDS);
            row("CPU time while idle", format("%.2f", idleRoster.seconds() / idleEtcd.seconds()),
                    format("%.0f ms", idleRoster.seconds() * 100));

            List<Integer> api = roster.ports().stream().map(port -> ours.addresses().get(ports.indexOf(port)).getPort())
                    .toList();
            String token = WriteRequests.editorToken(ours);
            Rate puts = requests.gatewayPuts(etcd.ports())::run;
            compare("registration", processes, requests.registrations(api, token)::run, puts);
            compare("publication", processes, requests.publications(api, token)::run, puts);
        }
    }

    static List<ProcessHandle> processes(RosterCluster cluster) {
        return cluster.members().stream().map(one -> ProcessHandle.of(one.pid()).orElseThrow()).toList();
    }

    private static Rate grpcPuts(Cluster cluster) {
        return (clients, duration) -> cluster.measure(Operation.PUT, clients, duration).latencies().perSecond();
    }

    private void compare(String operation, List<ProcessHandle> processes, Rate roster, Rate etcd)
            throws IOException, InterruptedException {
        for (int clients : List.of(64, 1, 16, 64)) {
            roster.measure(clients, warmUp.dividedBy(4));
        }
        etcd.measure(16, ROUND);
        StringJoiner ratios = new StringJoiner(" / ");
        StringJoiner rates = new StringJoiner(" / ");
        for (int clients : CLIENTS) {
            double[] rate = new double[rounds];
            double[] ratio = new double[rounds];
            for (int i = 0; i < rounds; i++) {
                rate[i] = roster.measure(clients, ROUND);
                awaitCompilers(processes);
                ratio[i] = rate[i] / etcd.measure(clients, ROUND);
            }
            Arrays.sort(rate);
            Arrays.sort(ratio);
            ratios.add(String.format(Locale.ROOT, "%.2f (%.2f-%.2f)", ratio[rounds / 2], ratio[0], ratio[rounds - 1]));
            rates.add(format("%,.0f", rate[rounds / 2]));
        }
        row(operation, ratios.toString(), rates.toString());
    }

    /** Waits up to ten seconds until Roster is quiet: its compilers would take processor time from etcd's turn. */
    static void awaitCompilers(List<ProcessHandle> processes) throws InterruptedException {
        for (int i = 0; i < 40; i++) {
            ProcessorUse use = ProcessorUse.of(processes);
            Thread.sleep(250);
            if (use.share() < 0.1) {
                return;
            }
        }
    }

    private void row(String operation, String ratio, String rate) {
        System.out.printf("| %d | %s | %s | %s |%n", members, operation, ratio, rate);
    }

    private static String format(String format, double number) {
        return String.format(Locale.ROOT, format, number);
    }
}
