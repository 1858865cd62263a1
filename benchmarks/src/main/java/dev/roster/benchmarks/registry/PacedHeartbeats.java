package dev.roster.benchmarks.registry;

import dev.roster.benchmarks.etcd.EtcdConnections;
import dev.roster.benchmarks.etcd.EtcdGroup;
import dev.roster.benchmarks.etcd.EtcdKeepAlives;
import dev.roster.benchmarks.etcd.EtcdMethods;
import dev.roster.benchmarks.etcd.Proto;
import dev.roster.benchmarks.measure.Latencies;
import dev.roster.benchmarks.measure.ProcessorUse;
import dev.roster.benchmarks.measure.WorkDirectory;
import java.io.Closeable;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * What it costs one member to keep instances alive that send a heartbeat every 10 s by HTTP: 20,000 with a call each, and 100,000 with a
 * call for each hundred. One member of etcd gets as many keep-alives a second on gRPC streams, for 20,000 leases. Nobody is asked for
 * credentials. The processor time is all that the server uses meanwhile.
 *
 * <p>Arguments: seconds of each measurement (10), directory (a temporary one).
 */
public final class PacedHeartbeats {
    private static final int FEW = 20_000;
    private static final Scale MANY = new Scale(100_000, 5000);
    private static final int TOGETHER = 100;
    private static final int CLIENTS = 64;
    private static final long TTL_SECONDS = 600;
    private static final Duration WARM_UP = Duration.ofSeconds(8);

    private final long seconds;

    private PacedHeartbeats(long seconds) {
        this.seconds = seconds;
    }

    /**
     * What heartbeats have cost.
     *
     * @param perSecond how many instances were kept alive
     * @param cores processor seconds of the server for each second
     */
    private record Cost(double perSecond, double cores, double p99Millis) {}

    /** Runs the benchmark and prints a table. */
    public static void main(String[] args) throws Exception {
        try (WorkDirectory work = WorkDirectory.of(args, 1, "paced-heartbeats")) {
            print(System.out, args.length > 0 ? Long.parseLong(args[0]) : 10, work.path());
        }
        System.exit(0);
    }

    /** Runs it as a part of something larger. */
    public static void print(PrintStream out, long seconds, Path directory) throws Exception {
        PacedHeartbeats benchmark = new PacedHeartbeats(seconds);
        List<Cost> etcd = benchmark.ofEtcd(directory);
        List<Cost> roster = benchmark.ofRoster();
        out.println(
                "| Heartbeats every 10 s | Roster /s | etcd /s | Roster, cores | etcd, cores | to etcd | Roster p99 |");
        out.println("| --- | ---: | ---: | ---: | ---: | ---: | ---: |");
        print(out, "20,000 instances, a call each", roster.getFirst(), etcd.getFirst());
        print(out, "100,000 instances, a call for 100", roster.getLast(), etcd.getLast());
    }

    private static void print(PrintStream out, String name, Cost roster, Cost etcd) {
        out.printf(Locale.ROOT, "| %s | %,.0f | %,.0f | %.2f | %.2f | %.2f | %.1f ms |%n", name, roster.perSecond,
                etcd.perSecond, roster.cores, etcd.cores, roster.cores / etcd.cores, roster.p99Millis);
    }

    private List<Cost> ofRoster() throws Exception {
        try (RosterCatalog catalog = new RosterCatalog(1)) {
            Refusals refusals = new Refusals();
            Load<HttpConnection> clients = new Load<>(CLIENTS,
                    _ -> new HttpConnection(catalog.ports().getFirst(), refusals));
            Load.Operation<HttpConnection> register = (connection, number) -> connection
                    .exchange(catalog.register(service(number), Names.instance(number)));
            clients.each(0, FEW, register);
            Cost singly = measure(catalog.servers(), clients, FEW, 1, (connection, number) -> connection
                    .exchange(catalog.renew(service(number % FEW), Names.instance(number % FEW))));
            clients.each(FEW, MANY.instances(), register);
            return List.of(singly, measure(catalog.servers(), clients, MANY.instances(), TOGETHER,
                    (connection, number) -> {
                        int first = (int) (number * TOGETHER % MANY.instances());
                        connection.exchange(catalog.renew(IntStream.range(first, first + TOGETHER), MANY));
                    }));
        }
    }

    private static String service(long instance) {
        return Names.service(MANY.serviceOf((int) instance));
    }

    private List<Cost> ofEtcd(Path directory) throws Exception {
        try (EtcdGroup group = EtcdGroup.start(directory, 1);
                EtcdConnections connections = new EtcdConnections(group.clientPorts())) {
            Load<Closeable> clients = new Load<>(CLIENTS, _ -> () -> {});
            clients.each(0, FEW, (_, number) -> connections
                    .call(EtcdMethods.GRANT, new Proto().number(1, TTL_SECONDS).number(2, number + 1)).join());
            EtcdKeepAlives keepAlives = new EtcdKeepAlives(connections);
            Load.Operation<Closeable> renew = (_, number) -> keepAlives.send(number % FEW + 1).join();
            return List.of(pace(group.processes(), clients, FEW, 1, renew),
                    pace(group.processes(), clients, MANY.instances(), 1, renew));
        }
    }

    /** Lets a JVM compile, at full speed, before the calls are paced. */
    private <C extends Closeable> Cost measure(List<ProcessHandle> servers, Load<C> clients, int instances,
            int together, Load.Operation<C> call) throws Exception {
        clients.during(WARM_UP, call);
        return pace(servers, clients, instances, together, call);
    }

    private <C extends Closeable> Cost pace(List<ProcessHandle> servers, Load<C> clients, int instances, int together,
            Load.Operation<C> call) throws Exception {
        double callsPerSecond = (double) instances / together / Settings.INTERVAL.toSeconds();
        ProcessorUse processor = ProcessorUse.of(servers);
        Latencies answers = clients.paced(callsPerSecond, (long) (callsPerSecond * seconds), call);
        return new Cost(answers.perSecond() * together,
                processor.share() * Runtime.getRuntime().availableProcessors(), answers.millis(0.99));
    }
}
