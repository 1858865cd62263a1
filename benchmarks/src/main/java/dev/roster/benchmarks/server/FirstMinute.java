package dev.roster.benchmarks.server;

import dev.roster.benchmarks.etcd.EtcdGroup;
import dev.roster.benchmarks.measure.ProcessorUse;
import dev.roster.benchmarks.measure.WorkDirectory;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The registrations and publications of {@link Writes} on three members, in the first minute after a start and when warm,
 * with the CPU time of all members for each write.
 *
 * <p>Each operation runs for a minute, then for the warm-up, and then for three rounds in turns with etcd, whose median
 * counts. etcd needs no warm-up, so its puts just before Roster's start stand for its first minute. Publications follow
 * the registrations, and find the code that both share compiled. In the other order, the audit log would keep
 * carrying their entries forward.
 *
 * <p>Arguments: seconds of warm-up after the first minute (120), then the jars of servers to measure (this build's).
 */
public final class FirstMinute {
    private static final int MEMBERS = 3;
    private static final int MOST_CLIENTS = 64;
    private static final int ROUNDS = 3;
    private static final Duration ROUND = Duration.ofSeconds(2);

    private final WriteRequests requests = new WriteRequests();

    /** Writes per second, and the servers' CPU time for each in microseconds. */
    private record Sample(double rate, double micros) {}

    private record Round(Sample roster, Sample etcd) {
        double ratio() {
            return roster.rate() / etcd.rate();
        }
    }

    private interface Load {
        Sample measure(int clients, Duration duration) throws IOException;
    }

    private FirstMinute() {}

    /** Runs the benchmark and prints a table for each server. */
    public static void main(String[] args) throws Exception {
        Duration warmUp = Duration.ofSeconds(args.length > 0 ? Long.parseLong(args[0]) : 120);
        try (WorkDirectory work = WorkDirectory.of(new String[0], 0, "first-minute")) {
            if (args.length < 2) {
                new FirstMinute().run(work.path(), warmUp, RosterProcessBuilder::untunedJvm);
            }
            for (String jar : Arrays.stream(args).skip(1).toList()) {
                System.out.printf("%n%s%n%n", jar);
                new FirstMinute().run(work.path(), warmUp, member -> member.untunedJvm().serverJar(Path.of(jar)));
            }
        }
        System.exit(0);
    }

    private void run(Path directory, Duration warmUp, Consumer<RosterProcessBuilder> settings)
            throws IOException, InterruptedException {
        System.out.println("| Operation | When | Clients | Ratio to etcd | Per second: Roster, etcd"
                + " | CPU time, µs: Roster, etcd |\n| --- | --- | ---: | ---: | ---: | ---: |");
        try (EtcdGroup etcd = EtcdGroup.start(Files.createTempDirectory(directory, "etcd"), MEMBERS)) {
            Load puts = load(requests.gatewayPuts(etcd.clientPorts()), etcd.processes());
            puts.measure(MOST_CLIENTS, ROUND);
            Sample before = puts.measure(MOST_CLIENTS, Duration.ofSeconds(10));
            try (RosterCluster cluster = RosterCluster.start(MEMBERS, settings)) {
                List<ProcessHandle> roster = Writes.processes(cluster);
                List<Integer> ports = new ArrayList<>(List.of(cluster.awaitLeader().address().getPort()));
                cluster.followers().forEach(follower -> ports.add(follower.address().getPort()));
                String token = WriteRequests.editorToken(cluster);
                for (var operation : List.of(Map.entry("registration", requests.registrations(ports, token)),
                        Map.entry("publication", requests.publications(ports, token)))) {
                    Load writes = load(operation.getValue(), roster);
                    row(operation.getKey(), "first minute", MOST_CLIENTS,
                            List.of(new Round(writes.measure(MOST_CLIENTS, Duration.ofMinutes(1)), before)));
                    writes.measure(MOST_CLIENTS, warmUp);
                    for (int clients : List.of(MOST_CLIENTS, 16, 1)) {
                        List<Round> rounds = new ArrayList<>();
                        while (rounds.size() < ROUNDS) {
                            Sample ours = writes.measure(clients, ROUND);
                            Writes.awaitCompilers(roster);
                            rounds.add(new Round(ours, puts.measure(clients, ROUND)));
                        }
                        row(operation.getKey(), "warm", clients, rounds);
                    }
                }
            }
        }
    }

    private Load load(HttpLoad http, List<ProcessHandle> servers) {
        return (clients, duration) -> {
            long before = requests.sent();
            ProcessorUse use = ProcessorUse.of(servers);
            double rate = http.run(clients, duration);
            return new Sample(rate, use.micros(requests.sent() - before));
        };
    }

    private static void row(String operation, String when, int clients, List<Round> rounds) {
        List<Round> sorted = rounds.stream().sorted(Comparator.comparingDouble(Round::ratio)).toList();
        Round median = sorted.get(sorted.size() / 2);
        String range = sorted.size() == 1
                ? ""
                : String.format(Locale.ROOT, " (%.2f-%.2f)", sorted.getFirst().ratio(), sorted.getLast().ratio());
        System.out.printf(Locale.ROOT, "| %s | %s | %d | %.2f%s | %,.0f, %,.0f | %,.0f, %,.0f |%n", operation, when,
                clients, median.ratio(), range, median.roster.rate(), median.etcd.rate(), median.roster.micros(),
                median.etcd.micros());
    }
}
