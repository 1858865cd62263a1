package dev.roster.server.agent.cache;

import dev.roster.server.agent.FailureSource;
import dev.roster.server.agent.cache.CacheFiles.Stored;
import dev.roster.server.agent.cache.TokenIdentity.Slot;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the latest server responses, encrypted in memory; {@link #flush} writes them to disk. When it is full, the
 * token with the most data loses its oldest entry, so that one caller cannot evict the others. Thread-safe.
 */
public final class AnswerCache implements FailureSource, AutoCloseable {
    /** Overhead counted per entry: one disk block. It also bounds the number of files. */
    static final int ENTRY_BYTES = 4096;

    private static final Logger log = LoggerFactory.getLogger(AnswerCache.class);

    private final Path directory;
    private final CacheFiles files;
    private final Limits limits;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final Counter evictions;
    private final Object flushing = new Object();
    private volatile @Nullable String diskTrouble;

    // Guarded by this.
    private final Map<String, Shelf> shelves = new HashMap<>();
    private final Set<Name> removed = new HashSet<>();
    private long bytes;

    /**
     * The limits of the cache.
     *
     * @param maxAge how long an entry is kept after a server last confirmed it
     */
    public record Limits(long maxBytes, Duration maxAge) {
        /** Returns the size of the largest cacheable response. */
        public int maxAnswerBytes() {
            return Math.clamp(maxBytes / 4, 0, Integer.MAX_VALUE);
        }
    }

    /**
     * A cached response.
     *
     * @param age the time since a server last confirmed it
     */
    public record Kept(ByteBuffer content, Duration age) {}

    private record Name(String holder, String slot) {}

    /** The entries of one token, least recently confirmed first. */
    private static final class Shelf {
        private final SequencedMap<String, Entry> entries = new LinkedHashMap<>();
        private TokenInfo terms = TokenInfo.UNKNOWN;
        private long bytes;
    }

    private static final class Entry {
        private final byte[] sealed;
        private long revision;
        private Instant confirmedAt;

        /** The timestamp of its file; null until these bytes are on disk. */
        private @Nullable Instant onDisk;

        Entry(byte[] sealed, long revision, Instant confirmedAt) {
            this.sealed = sealed;
            this.revision = revision;
            this.confirmedAt = confirmedAt;
        }
    }

    /**
     * Loads the entries of an earlier run.
     *
     * @param random a secure generator, for nonces
     */
    public AnswerCache(Path directory, Limits limits, InstantSource clock, RandomGenerator random, MeterRegistry meters)
            throws IOException {
        this.directory = directory;
        this.files = new CacheFiles(directory);
        this.limits = limits;
        this.clock = clock;
        this.random = random;
        String name = directory.getFileName().toString();
        this.evictions = Counter.builder("roster.agent.cache.evictions").tag("cache", name)
                .description("Responses evicted or not cached for lack of space; raise max-size if it grows")
                .register(meters);
        files.readAll(limits.maxBytes(), this::restore);
        Gauge.builder("roster.agent.cache.size", this::bytes).tag("cache", name).baseUnit("bytes")
                .description("Size of each cache: answers, dns or consul").register(meters);
    }

    private synchronized void restore(Stored stored) {
        byte[] sealed = new byte[stored.sealed().remaining()];
        stored.sealed().get(sealed);
        Entry entry = new Entry(sealed, 0, stored.confirmedAt());
        entry.onDisk = stored.confirmedAt();
        if (stored.terms().rights() != 0) {
            shelves.computeIfAbsent(stored.holder(), _ -> new Shelf()).terms = stored.terms();
        }
        add(stored.holder(), stored.slot(), entry);
    }

    public Limits limits() {
        return limits;
    }

    /** Returns the number of entries. */
    public synchronized int size() {
        return shelves.values().stream().mapToInt(shelf -> shelf.entries.size()).sum();
    }

    synchronized long bytes() {
        return bytes;
    }

    /** Returns whether an entry exists, without decrypting it. */
    public synchronized boolean has(Slot slot) {
        return entry(slot) != null;
    }

    /** Returns how many bytes {@link #find} would allocate, 0 if there is no entry. */
    public synchronized int sizeOf(Slot slot) {
        Entry entry = entry(slot);
        return entry == null ? 0 : entry.sealed.length;
    }

    /** Returns whether a token has any entry. */
    public synchronized boolean has(TokenIdentity holder) {
        return shelves.containsKey(holder.id());
    }

    /** Returns an entry, unless it is too old or its token has expired. */
    public synchronized Optional<Kept> find(Slot slot) {
        Entry entry = entry(slot);
        if (entry == null) {
            return Optional.empty();
        }
        Duration age = Duration.between(entry.confirmedAt, clock.instant());
        return open(slot, entry).map(plain -> new Kept(ByteBuffer.wrap(plain), age.isNegative() ? Duration.ZERO : age));
    }

    /**
     * Stores or replaces an entry.
     *
     * @param revision the stream revision that it reflects; 0 if it is not from a stream
     */
    public synchronized void put(Slot slot, byte[] content, long revision) {
        if (content.length > limits.maxAnswerBytes()) {
            evictions.increment();
            remove(slot);
        } else {
            add(slot.holder().id(), slot.id(),
                    new Entry(slot.holder().seal(slot.id(), content, random), revision, clock.instant()));
        }
    }

    /** Marks an entry as still current; returns whether it exists. */
    public synchronized boolean confirm(Slot slot) {
        Entry entry = entry(slot);
        Shelf shelf = shelves.get(slot.holder().id());
        if (entry == null || shelf == null) {
            return false;
        }
        entry.confirmedAt = clock.instant();
        shelf.entries.putLast(slot.id(), entry);
        return true;
    }

    /**
     * Advances an entry from one stream revision to the next, unless another stream already has. An entry that missed a
     * change is left to age.
     *
     * @param change the update to apply, null if none
     */
    public synchronized void advance(Slot slot, long from, long to, @Nullable UnaryOperator<byte[]> change) {
        Entry entry = entry(slot);
        if (entry == null || entry.revision < from) {
            return;
        }
        if (change != null && entry.revision < to) {
            open(slot, entry).ifPresent(before -> put(slot, change.apply(before), to));
        } else {
            entry.revision = Math.max(entry.revision, to);
            confirm(slot);
        }
    }

    public synchronized void remove(Slot slot) {
        remove(slot.holder().id(), slot.id());
    }

    /** Drops all entries of a token. */
    public synchronized void forget(TokenIdentity holder) {
        Shelf shelf = shelves.get(holder.id());
        if (shelf != null) {
            List.copyOf(shelf.entries.keySet()).forEach(slot -> remove(holder.id(), slot));
        }
    }

    /** Returns what the servers reported about a token. It is kept as long as the token has entries. */
    public synchronized TokenInfo terms(TokenIdentity holder) {
        Shelf shelf = shelves.get(holder.id());
        return shelf == null ? TokenInfo.UNKNOWN : shelf.terms;
    }

    /** Records what the servers report about a token. */
    public synchronized void setTerms(TokenIdentity holder, TokenInfo terms) {
        Shelf shelf = shelves.get(holder.id());
        if (shelf != null && !shelf.terms.equals(terms)) {
            shelf.terms = terms;
            shelf.entries.values().forEach(entry -> entry.onDisk = null);
        }
    }

    private @Nullable Entry entry(Slot slot) {
        Shelf shelf = shelves.get(slot.holder().id());
        Entry entry = shelf == null ? null : shelf.entries.get(slot.id());
        return shelf == null || entry == null || isOver(shelf, entry, clock.instant()) ? null : entry;
    }

    private boolean isOver(Shelf shelf, Entry entry, Instant now) {
        return shelf.terms.haveEnded(now) || Duration.between(entry.confirmedAt, now).compareTo(limits.maxAge()) > 0;
    }

    private Optional<byte[]> open(Slot slot, Entry entry) {
        Optional<byte[]> plain = slot.holder().open(slot.id(), entry.sealed);
        if (plain.isEmpty()) {
            log.warn("A cached response in {} is damaged, and is dropped", directory);
            remove(slot);
        }
        return plain;
    }

    private void add(String holder, String slot, Entry entry) {
        Shelf shelf = shelves.computeIfAbsent(holder, _ -> new Shelf());
        Entry before = shelf.entries.putLast(slot, entry);
        count(shelf, weight(entry) - (before == null ? 0 : weight(before)));
        removed.remove(new Name(holder, slot));
        while (bytes > limits.maxBytes()) {
            Map.Entry<String, Shelf> largest = Collections.max(shelves.entrySet(),
                    Comparator.comparingLong(one -> one.getValue().bytes));
            remove(largest.getKey(), largest.getValue().entries.firstEntry().getKey());
            evictions.increment();
        }
    }

    private void remove(String holder, String slot) {
        Shelf shelf = shelves.get(holder);
        Entry entry = shelf == null ? null : shelf.entries.remove(slot);
        if (shelf != null && entry != null) {
            count(shelf, -weight(entry));
            removed.add(new Name(holder, slot));
            if (shelf.entries.isEmpty()) {
                shelves.remove(holder);
            }
        }
    }

    private void count(Shelf shelf, long more) {
        shelf.bytes += more;
        bytes += more;
    }

    private static long weight(Entry entry) {
        return (long) ENTRY_BYTES + entry.sealed.length;
    }

    /**
     * Drops expired entries and writes changed ones. A disk failure is {@linkplain #troubles reported}, and the cache
     * keeps serving from memory.
     */
    public void flush() {
        synchronized (flushing) {
            List<Stored> changed = new ArrayList<>();
            List<Stored> confirmed = new ArrayList<>();
            List<Name> gone = collect(changed, confirmed);
            try {
                for (Name name : gone) {
                    files.delete(name.holder, name.slot);
                }
                for (Stored answer : changed) {
                    files.write(answer);
                }
                for (Stored answer : confirmed) {
                    files.touch(answer);
                }
                diskTrouble = null;
            } catch (IOException e) {
                doubtDisk(gone);
                String trouble = "The cache cannot be written to " + directory + ", so a restart would lose it: " + e;
                if (diskTrouble == null) {
                    log.warn("{}", trouble);
                }
                diskTrouble = trouble;
            }
        }
    }

    private synchronized List<Name> collect(List<Stored> changed, List<Stored> confirmed) {
        Instant now = clock.instant();
        List<Name> over = new ArrayList<>();
        shelves.forEach((holder, shelf) -> shelf.entries.forEach((slot, entry) -> {
            if (isOver(shelf, entry, now)) {
                over.add(new Name(holder, slot));
            } else if (!entry.confirmedAt.equals(entry.onDisk)) {
                (entry.onDisk == null ? changed : confirmed)
                        .add(new Stored(holder, slot, shelf.terms, ByteBuffer.wrap(entry.sealed), entry.confirmedAt));
                entry.onDisk = entry.confirmedAt;
            }
        }));
        over.forEach(name -> remove(name.holder, name.slot));
        List<Name> gone = List.copyOf(removed);
        removed.clear();
        return gone;
    }

    /** Marks all entries for rewriting, and retries deletions up to the maximum number of files. */
    private synchronized void doubtDisk(List<Name> gone) {
        gone.stream().limit(limits.maxBytes() / ENTRY_BYTES).forEach(removed::add);
        shelves.values().forEach(shelf -> shelf.entries.values().forEach(entry -> entry.onDisk = null));
    }

    @Override
    public List<String> troubles() {
        String trouble = diskTrouble;
        return trouble == null ? List.of() : List.of(trouble);
    }

    @Override
    public void close() {
        flush();
    }
}
