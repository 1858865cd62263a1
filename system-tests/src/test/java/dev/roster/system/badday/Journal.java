package dev.roster.system.badday;

import dev.roster.api.kv.KeyListing;
import dev.roster.client.Consistency;
import dev.roster.client.PageRequest;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes four new keys a second with the Java client's defaults, and records which were acknowledged. */
final class Journal implements AutoCloseable {
    static final String PREFIX = "journal/";

    private final RosterClient client;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Map<String, Instant> acknowledged = new ConcurrentHashMap<>();
    private int attempts;

    Journal(RosterClient client) {
        this.client = client;
        var _ = thread.scheduleWithFixedDelay(this::write, 0, 250, TimeUnit.MILLISECONDS);
    }

    private void write() {
        String key = PREFIX + attempts++;
        try {
            client.keys().put(key, key);
            acknowledged.put(key, Instant.now());
        } catch (RosterException e) {
            System.out.println(Instant.now() + " not acknowledged: " + e.getMessage());
        }
    }

    Set<String> acknowledged() {
        return Set.copyOf(acknowledged.keySet());
    }

    /** Returns the longest time without an acknowledged write. */
    Duration longestPauseSince(Instant start) {
        List<Instant> times = Stream
                .concat(Stream.of(start, Instant.now()), acknowledged.values().stream().filter(start::isBefore))
                .sorted().toList();
        return IntStream.range(1, times.size()).mapToObj(i -> times.get(i - 1).until(times.get(i)))
                .max(Comparator.naturalOrder()).orElseThrow();
    }

    /** Returns those of the keys that a member lacks, or has with another value. */
    static Set<String> missingAt(RosterClient member, Set<String> keys) {
        Set<String> missing = new TreeSet<>(keys);
        PageRequest page = PageRequest.first().withPrefix(PREFIX).withLimit(1000);
        do {
            KeyListing listing = member.withConsistency(Consistency.LINEARIZABLE).keys().list(page);
            listing.items().stream().filter(entry -> entry.key().equals(entry.value()))
                    .forEach(entry -> missing.remove(entry.key()));
            page = page.withCursor(listing.nextCursor());
        } while (page.cursor() != null);
        return missing;
    }

    @Override
    public void close() {
        thread.close();
    }
}
