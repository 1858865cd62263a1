package dev.roster.system.chart;

import dev.roster.system.chart.PodNetwork.Response;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.JsonNode;

/** Two clients that write new keys to a {@link TestBed} all the time, and record what was acknowledged and when. */
final class KeyWriters implements AutoCloseable {

    /** The longest time without an acknowledged write that is allowed while a majority runs. */
    static final Duration GAP_LIMIT = Duration.ofSeconds(5);

    private static final int WRITERS = 2;
    private static final Duration PAUSE = Duration.ofMillis(300);
    private static final Duration GAP_WORTH_LOGGING = Duration.ofSeconds(2);
    private static final String KEYS = "/api/v1/namespaces/default/keys";

    private final TestBed bed;
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(WRITERS);
    private final AtomicInteger attempts = new AtomicInteger();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private Instant last = Instant.now();
    private Duration longestGap = Duration.ZERO;
    private boolean expectsWrites = true;

    KeyWriters(TestBed bed) {
        this.bed = bed;
        for (int writer = 0; writer < WRITERS; writer++) {
            ServiceClient client = new ServiceClient(bed, writer);
            var _ = threads.scheduleWithFixedDelay(() -> write(client), 0, PAUSE.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void write(ServiceClient client) {
        String key = "written-" + attempts.incrementAndGet();
        if (client.call("PUT " + KEYS + "/" + key, key).filter(Response::isSuccess).isPresent()) {
            acknowledged.add(key);
            endGap();
        }
    }

    private synchronized void endGap() {
        if (expectsWrites && currentGap().compareTo(GAP_WORTH_LOGGING) > 0) {
            bed.log("No write was acknowledged for " + currentGap().toMillis() + " ms");
        }
        longestGap = longestGap();
        last = Instant.now();
    }

    private Duration currentGap() {
        return expectsWrites ? Duration.between(last, Instant.now()) : Duration.ZERO;
    }

    /** Sets whether a majority runs. Gaps count only while it does. */
    synchronized void expectWrites(boolean majorityRuns) {
        endGap();
        expectsWrites = majorityRuns;
    }

    /** Returns the longest time without an acknowledged write, including the time since the last one. */
    synchronized Duration longestGap() {
        Duration current = currentGap();
        return current.compareTo(longestGap) > 0 ? current : longestGap;
    }

    int acknowledged() {
        return acknowledged.size();
    }

    /** Returns the acknowledged keys that some member lacks or has with another value. All members have to be ready. */
    Set<String> lost() {
        Set<String> expected = Set.copyOf(acknowledged);
        Set<String> lost = new TreeSet<>();
        for (Pod member : bed.members()) {
            Set<String> missing = new HashSet<>(expected);
            String cursor = "";
            do {
                JsonNode page = bed.require(member,
                        "GET " + KEYS + "?prefix=written-&consistency=linearizable&limit=1000" + cursor, "");
                page.get("items").valueStream().filter(item -> item.get("key").equals(item.get("value")))
                        .forEach(item -> missing.remove(item.get("key").asString()));
                cursor = page.hasNonNull("nextCursor") ? "&cursor=" + page.get("nextCursor").asString() : "";
            } while (!cursor.isEmpty());
            lost.addAll(missing);
        }
        return lost;
    }

    @Override
    public String toString() {
        return "%d of %d writes acknowledged, longest gap while a majority ran %d ms".formatted(acknowledged(),
                attempts.get(), longestGap().toMillis());
    }

    @Override
    public void close() {
        threads.close();
    }
}
