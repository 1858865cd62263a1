package dev.roster.benchmarks.instances;

import dev.roster.benchmarks.measure.ProcessorUse;
import dev.roster.benchmarks.measure.Visitor;
import dev.roster.benchmarks.registry.ServerHeap;
import dev.roster.benchmarks.server.HttpLoad;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/**
 * Grows one cluster by factors of ten, and measures memory, CPU time and lookups at each size. At the largest it loads
 * the console's pages, kills the leader, restarts it with an empty disk, and lets a tenth of the instances expire.
 * It fails if a live instance is lost. Needs 11 GB of memory.
 *
 * <p>Lookups go to one member and choose among all services at random. The heap of an instance is the growth of the
 * live heap since the start, with history and audit log; it is shown without and with the cached responses.
 *
 * <p>Argument: the largest number of instances, a power of ten from 10,000 (1,000,000).
 */
public final class MillionInstances {

    private static final Duration TEN_SECONDS = Duration.ofSeconds(10);
    private static final String NAMESPACE = "/ns/default";
    private static final List<String> PAGES = List.of(NAMESPACE, NAMESPACE + "/services",
            NAMESPACE + "/services?q=ce-12", NAMESPACE + "/services/service-1",
            NAMESPACE + "/services/service-1/instances/instance-1", NAMESPACE + "/dependencies", "/search?q=ce-1234",
            "/cluster", "/audit");

    private final Members members;
    private final Fleet fleet;
    private final RosterProcess reader;
    private final RosterProcess bystander;

    private MillionInstances(Members members, Fleet fleet) {
        this.members = members;
        this.fleet = fleet;
        this.reader = members.cluster.followers().getFirst();
        this.bystander = members.cluster.followers().getLast();
    }

    /** Runs the benchmark and prints its tables. */
    public static void main(String[] args) throws Exception {
        try (Members members = new Members(); Fleet fleet = new Fleet(members)) {
            try {
                MillionInstances run = new MillionInstances(members, fleet);
                run.grow(args.length > 0 ? Integer.parseInt(args[0]) : 1_000_000);
                run.loadPages();
                run.loseLeader();
                run.expireATenth();
            } catch (IOException | RuntimeException e) {
                throw new IllegalStateException(members.cluster.logTails(), e);
            }
        }
    }

    private void grow(int largest) throws IOException, InterruptedException {
        System.out.printf(Locale.ROOT,
                "| Instances | Registrations per second | CPU time of one, all members, us | Heap of an instance, bytes"
                        + " | With cached responses | Cores at rest, all members | Lookups per second | Ratio to a tenth"
                        + " | CPU time of one, us |%n|%s%n",
                " ---: |".repeat(9));
        long empty = heap(bystander);
        double before = Double.NaN;
        for (int size = 10_000; size <= largest; size *= 10) {
            int added = size - fleet.size();
            ProcessorUse registering = ProcessorUse.of(members.processes());
            double registrations = fleet.growTo(size);
            double cost = registering.micros(added);
            HttpLoad lookups = warmLookups();
            ProcessorUse reading = ProcessorUse.of(Members.process(reader));
            double rate = lookups.run(16, TEN_SECONDS);
            double lookupCost = reading.micros(Math.round(rate * TEN_SECONDS.toSeconds()));
            ProcessorUse resting = ProcessorUse.of(members.processes());
            Thread.sleep(TEN_SECONDS);
            double cores = resting.seconds() / TEN_SECONDS.toSeconds();
            System.out.printf(Locale.ROOT, "| %,d | %,.0f | %,.0f | %,d | %,d | %.2f | %,.0f | %.2f | %.0f |%n", size,
                    registrations, cost,
                    (heap(bystander) - empty) / size, (heap(reader) - empty) / size, cores, rate, rate / before,
                    lookupCost);
            before = rate;
        }
    }

    /** The warm-up also lasts until every lease has had its first heartbeat, whose response lists its instances. */
    private HttpLoad warmLookups() throws IOException {
        int services = fleet.size() / Fleet.PER_SERVICE;
        SplittableRandom random = new SplittableRandom(1);
        HttpLoad lookups = new HttpLoad(List.of(reader.address().getPort()), () -> "GET " + Fleet.SERVICES
                + random.nextInt(services) + " HTTP/1.1\r\nHost: localhost\r\n" + members.authorization() + "\r\n");
        lookups.run(16, services * 10L);
        lookups.run(16, Fleet.TTL.dividedBy(3));
        return lookups;
    }

    /** Each load follows a change in the namespace, as it would in a cluster of this size. */
    private void loadPages() throws IOException, InterruptedException {
        System.out.printf(Locale.ROOT, "%n| Page | First load, ms | Median of ten, ms |%n| --- | ---: | ---: |%n");
        try (Visitor visitor = new Visitor(reader.address())) {
            visitor.signIn("admin", members.cluster.adminPassword());
            for (String page : PAGES) {
                long[] millis = new long[11];
                for (int i = 0; i < millis.length; i++) {
                    HttpResponse<String> changed = members.put(indexOf(reader),
                            Fleet.SERVICES + "102/instances/instance-102",
                            "{\"host\":\"127.0.0.1\",\"ttl\":\"PT1H\",\"port\":" + (9000 + i) + "}");
                    if (changed.statusCode() != 200) {
                        throw new IOException(changed.body());
                    }
                    long began = System.nanoTime();
                    visitor.send(visitor.page(page));
                    millis[i] = (System.nanoTime() - began) / 1_000_000;
                }
                Arrays.sort(millis, 1, millis.length);
                System.out.printf(Locale.ROOT, "| %s | %,d | %,d |%n", page, millis[0], millis[6]);
            }
        }
    }

    private void loseLeader() throws IOException, InterruptedException, ExecutionException {
        RosterProcess leader = members.cluster.awaitLeader();
        WriteProbe probe = new WriteProbe(members, indexOf(leader) + 1);
        leader.kill();
        Thread.sleep(TEN_SECONDS);
        System.out.printf(Locale.ROOT, "%nLeader killed: %s%n", probe.finish());

        try (Stream<Path> files = Files.walk(leader.dataDirectory())) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
        probe = new WriteProbe(members, indexOf(leader) + 1);
        long began = System.nanoTime();
        leader.start().awaitReady();
        System.out.printf(Locale.ROOT, "An empty member is ready %.1f s after its start: %s%n",
                (System.nanoTime() - began) / 1e9, probe.finish());
        expect(leader, fleet.size());
    }

    /** Ends more than a TTL after the election, so it also shows that the new leader lost no live instance. */
    private void expireATenth() throws IOException, InterruptedException, ExecutionException {
        int leader = indexOf(members.cluster.awaitLeader());
        fleet.loseATenth();
        Duration window = TEN_SECONDS.multipliedBy(2);
        Thread.sleep(Fleet.TTL.minus(window).minusSeconds(5));
        WriteProbe probe = new WriteProbe(members, leader);
        Thread.sleep(window);
        System.out.printf(Locale.ROOT, "Before the expiry: %s%n", probe.finish());
        probe = new WriteProbe(members, leader);
        Thread.sleep(window);
        System.out.printf(Locale.ROOT, "While a tenth expires: %s%n", probe.finish());
        for (RosterProcess member : members.cluster.members()) {
            expect(member, fleet.size() / 10 * 9);
        }
        System.out.printf(Locale.ROOT, "Every member lists the other %,d instances%n", fleet.size() / 10 * 9);
    }

    private void expect(RosterProcess member, int instances) throws IOException, InterruptedException {
        int found = members.instances(member);
        if (found != instances) {
            throw new IllegalStateException(
                    members.cluster.id(member) + " lists " + found + " instances, not " + instances);
        }
    }

    private int indexOf(RosterProcess member) {
        return members.cluster.members().indexOf(member);
    }

    private static long heap(RosterProcess member) throws IOException {
        return ServerHeap.largest(List.of(Members.process(member)));
    }
}
