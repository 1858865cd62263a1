package dev.roster.benchmarks.instances;

import dev.roster.benchmarks.server.HttpLoad;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Stands in for hosts that each keep 100 instances of different services under one lease. Unlike real agents, all hosts
 * share a token and a few connections. A service has 20 instances.
 */
final class Fleet implements AutoCloseable {

    static final int PER_LEASE = 100;
    static final int PER_SERVICE = 20;
    static final Duration TTL = Duration.ofSeconds(90);
    static final String SERVICES = "/api/v1/namespaces/default/services/service-";

    /** Each block of this many instances has services of its own. */
    private static final int BLOCK = 10_000;
    private static final int RENEWERS = 32;
    private static final Pattern DIGEST = Pattern.compile("\"digest\":\"[^\"]*\"");

    private final Members members;
    private final Map<Integer, String> digests = new ConcurrentHashMap<>();
    private final ExecutorService renewers = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicInteger registered = new AtomicInteger();
    private volatile IntPredicate alive = _ -> true;

    Fleet(Members members) {
        this.members = members;
        IntStream.range(0, RENEWERS).forEach(first -> renewers.execute(() -> keepAlive(first)));
    }

    int size() {
        return registered.get();
    }

    /** Returns the registrations per second. */
    double growTo(int size) throws IOException {
        return new HttpLoad(members.ports(), this::registration).run(192, size - size());
    }

    private String registration() {
        int instance = registered.getAndIncrement();
        int host = instance / PER_LEASE;
        int service = instance / BLOCK * (BLOCK / PER_SERVICE) + instance % (BLOCK / PER_SERVICE);
        return HttpLoad.request("PUT", SERVICES + service + "/instances/instance-" + instance,
                members.authorization() + "Roster-Lease: host-" + host + "\r\n",
                "{\"host\":\"127.1." + host / 250 + "." + (1 + host % 250) + "\",\"port\":8080,\"ttl\":\"" + TTL
                        + "\",\"zone\":\"zone-a\",\"tags\":[\"blue\"],\"metadata\":{\"management.port\":\"8081\"}}");
    }

    /** Renews every tenth lease for the last time, in one burst, so that they expire together. */
    void loseATenth() throws IOException {
        alive = host -> host % 10 != 0;
        AtomicInteger next = new AtomicInteger();
        new HttpLoad(members.ports(), () -> {
            int host = next.getAndAdd(10);
            return HttpLoad.request("PUT", heartbeat(host), members.authorization(), digests.getOrDefault(host, "{}"));
        }).run(10, size() / PER_LEASE / 10);
    }

    /** Renews its share of the leases three times in a TTL, evenly spread. */
    private void keepAlive(int first) {
        long round = TTL.toNanos() / 3;
        try {
            while (true) {
                long began = System.nanoTime();
                int hosts = size() / PER_LEASE;
                for (int host = first; host < hosts; host += RENEWERS) {
                    TimeUnit.NANOSECONDS.sleep(began + round / hosts * host - System.nanoTime());
                    if (alive.test(host)) {
                        renew(host);
                    }
                }
                TimeUnit.NANOSECONDS.sleep(began + round - System.nanoTime());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** A lost lease is not registered again, so that the count of instances shows it. */
    private void renew(int host) throws InterruptedException {
        Matcher digest = DIGEST.matcher(members.put(host, heartbeat(host), digests.getOrDefault(host, "{}")).body());
        if (digest.find()) {
            digests.put(host, "{" + digest.group() + "}");
        }
    }

    private static String heartbeat(int host) {
        return "/api/v1/instance-leases/host-" + host + "/heartbeat";
    }

    @Override
    public void close() {
        renewers.shutdownNow();
    }
}
