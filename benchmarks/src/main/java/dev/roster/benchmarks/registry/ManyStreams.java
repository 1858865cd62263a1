package dev.roster.benchmarks.registry;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.api.security.Role;
import dev.roster.api.security.TokenRequest;
import dev.roster.benchmarks.measure.ProcessorUse;
import dev.roster.benchmarks.measure.ResidentMemory;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Watch streams on the read replicas of three voters, with security on: the memory of an idle stream, the time until all
 * have a change, and the recovery from a killed replica. Fails if a stream misses or repeats a change.
 *
 * <p>There is one process of {@link StreamClients} for each replica. Each stream has its own connection without TLS, and
 * watches five services, two items and its log levels. Nine servers share one machine, so they run with the C1 compiler,
 * the serial collector and 1 GB of heap. Memory excludes the kernel's sockets. Needs Linux and 20,000 open files.
 *
 * <p>Arguments: streams (default 100,000), replicas (6).
 */
public final class ManyStreams implements AutoCloseable {
    private static final int VOTERS = 3;
    private static final int CHANGES = 5;
    private static final int CHANGES_DURING_RECOVERY = 3;
    private static final long TIMEOUT_MINUTES = 10;
    private static final Pattern VALUE = Pattern.compile("\"value\":([\\d.E]+)");

    private final RosterCluster cluster;
    private final List<RosterProcess> replicas = new ArrayList<>();
    private final List<Process> clients = new ArrayList<>();
    private int changes;

    private ManyStreams() {
        cluster = RosterCluster.start(VOTERS, ManyStreams::configure);
    }

    /** Runs the benchmark and prints its figures. */
    public static void main(String[] args) throws Exception {
        int streams = args.length > 0 ? Integer.parseInt(args[0]) : 100_000;
        int replicas = args.length > 1 ? Integer.parseInt(args[1]) : 6;
        try (ManyStreams run = new ManyStreams()) {
            run.prepare(replicas);
            run.open(streams);
            run.broadcast();
            run.killReplica();
        }
    }

    /** By default a full collection leaves some garbage, which would count as live. */
    private static void configure(RosterProcessBuilder member) {
        member.jvmOptions("-Xmx1g", "-XX:MarkSweepAlwaysCompactCount=1");
    }

    private void prepare(int count) {
        StreamClients.ITEMS.forEach(item -> cluster.client().configs().create(item,
                new PublishRequest(ConfigFormat.PROPERTIES, "greeting=hello", null)));
        IntStream.range(0, StreamClients.SERVICES).forEach(service -> register(Names.service(service), 0));
        for (int i = 0; i < count; i++) {
            replicas.add(cluster.addReplica(ManyStreams::configure));
        }
    }

    private void open(int streams) throws Exception {
        String token = cluster.client().security()
                .issueToken(new TokenRequest("streams", Role.APPLICATION, Duration.ofHours(2))).secret();
        Memory before = memory();
        long began = System.nanoTime();
        for (int i = 0; i < replicas.size(); i++) {
            clients.add(startClient(i, (streams + i) / replicas.size(), token));
        }
        awaitAll();
        double seconds = secondsSince(began);
        print("%,.0f streams on %d replicas, from %d processes and %d addresses, opened in %.0f s",
                sum(replicas, "roster.watch.streams"), replicas.size(), clients.size(),
                clients.size() * StreamClients.ADDRESSES, seconds);
        Memory after = memory();
        print("memory of a stream: %,.0f bytes of heap and %,.0f direct (goal: 20,000 together); resident, with garbage: %,.0f",
                (after.heap - before.heap) / streams, (after.direct - before.direct) / streams,
                (after.resident - before.resident) / streams);
    }

    private void broadcast() throws Exception {
        for (int i = 0; i < CHANGES; i++) {
            ProcessorUse cpu = ProcessorUse.of(replicas.stream().map(ManyStreams::handle).toList());
            long began = System.nanoTime();
            register(StreamClients.COMMON, ++changes);
            int broken = awaitAll();
            print("change %d reached all streams in %.2f s, with %.2f s of the replicas' CPU time; %d streams broken so far",
                    changes, secondsSince(began), cpu.seconds(), broken);
        }
    }

    private void killReplica() throws Exception {
        double held = sum(replicas.subList(0, 1), "roster.watch.streams");
        long began = System.nanoTime();
        replicas.removeFirst().kill();
        for (int i = 0; i < CHANGES_DURING_RECOVERY; i++) {
            register(StreamClients.COMMON, ++changes);
        }
        int broken = awaitAll();
        print("killed a replica with %,.0f streams and made %d changes: %,d streams resumed, all current after %.1f s",
                held, CHANGES_DURING_RECOVERY, broken, secondsSince(began));
        register(StreamClients.COMMON, ++changes);
        awaitAll();
        print("%,.0f streams on replicas and %,.0f on voters; each got all %d changes once and in order",
                sum(replicas, "roster.watch.streams"), sum(voters(), "roster.watch.streams"), changes);
    }

    private Process startClient(int number, int streams, String token) throws IOException {
        ProcessBuilder client = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
                StreamClients.class.getName(), Integer.toString(number), Integer.toString(streams),
                Integer.toString(replicas.size()));
        Stream.concat(replicas.stream(), voters().stream())
                .forEach(member -> client.command().add(Integer.toString(member.address().getPort())));
        client.environment().put(StreamClients.TOKEN_VARIABLE, token);
        return client.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    /** Waits until every stream has the last change; returns how many have broken so far. */
    private int awaitAll() throws Exception {
        int broken = 0;
        for (Process client : clients) {
            StreamClients.Report report = CompletableFuture
                    .supplyAsync(() -> client.inputReader(StandardCharsets.UTF_8).lines()
                            .map(StreamClients.Report::parse).filter(one -> one.change() == changes).findFirst()
                            .orElseThrow(() -> new IllegalStateException("a client process has ended")))
                    .get(TIMEOUT_MINUTES, TimeUnit.MINUTES);
            if (report.wrong() > 0) {
                throw new IllegalStateException(report.wrong() + " changes were missed or repeated");
            }
            broken += report.broken();
        }
        return broken;
    }

    private void register(String service, int instance) {
        cluster.client().registry().register(service, Names.instance(instance),
                new InstanceRegistration("127.0.0.1", 8080, null, Duration.ofHours(1), null, null));
    }

    /** Bytes of all replicas. */
    private record Memory(double heap, double direct, double resident) {}

    private Memory memory() throws IOException {
        double direct = sum(replicas, "jvm.buffer.memory.used?tag=id:direct");
        long heap = 0;
        double resident = 0;
        for (RosterProcess replica : replicas) {
            heap += ServerHeap.largest(List.of(handle(replica)));
            resident += ResidentMemory.megabytes(handle(replica)) * 1e6;
        }
        return new Memory((double) heap, direct, resident);
    }

    private double sum(List<RosterProcess> members, String metric) throws IOException {
        double sum = 0;
        for (RosterProcess member : members) {
            try (HttpConnection connection = new HttpConnection(member.address().getPort(), new Refusals())) {
                String json = connection.ask(HttpConnection.request("GET", "/actuator/metrics/" + metric,
                        "Authorization: Bearer " + cluster.token() + "\r\n", null));
                sum += Double.parseDouble(VALUE.matcher(json).results().findFirst().orElseThrow().group(1));
            }
        }
        return sum;
    }

    private List<RosterProcess> voters() {
        return cluster.members().subList(0, VOTERS);
    }

    private static ProcessHandle handle(RosterProcess member) {
        return ProcessHandle.of(member.pid()).orElseThrow();
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is no dependency of this module
    private static void print(String format, Object... values) {
        System.out.println("- " + String.format(Locale.ROOT, format, values));
    }

    @Override
    public void close() {
        clients.forEach(Process::destroyForcibly);
        cluster.close();
    }
}
