package dev.roster.server.store.raft.consensus;

import dev.roster.server.store.CorruptStateException;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first and last committed entry that a member knows of each term. Unlike the log, this survives compaction, so two members
 * can tell that their histories differ even if one has only a snapshot left. A term or a part of it may be missing.
 *
 * <p>The file and the message hold the format, the ranges and a checksum. Thread-safe.
 */
final class CommittedTerms {

    private static final Logger LOG = LoggerFactory.getLogger(CommittedTerms.class);
    private static final int FORMAT = 2;
    private static final int MOST_TERMS = 1_000;

    private final NavigableMap<Long, Range> byTerm = new TreeMap<>();

    /** @param elected the time in the entry {@code first} if it began the term, else 0; format 1 lacks it */
    private record Range(long first, long last, long elected) {
        Range plus(Range other) {
            Range earliest = other.first < first || (other.first == first && elected == 0) ? other : this;
            return new Range(earliest.first, Math.max(last, other.last), earliest.elected);
        }

        /** A restored majority may elect a leader in the same term and at the same entry as the cluster once did. */
        boolean isOfAnotherElection(Range other) {
            return first == other.first && elected != 0 && other.elected != 0 && elected != other.elected;
        }
    }

    /** Reads the file. If it is damaged, nothing is known, as on a member that was upgraded. */
    static CommittedTerms read(Path file) {
        try {
            return Files.exists(file) ? decode(Files.readAllBytes(file)) : new CommittedTerms();
        } catch (CorruptStateException e) {
            LOG.warn("{} is damaged, and is written anew: {}", file, e.getMessage());
            return new CommittedTerms();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    static CommittedTerms decode(byte[] bytes) {
        ValueReader in = new ValueReader(bytes, FORMAT);
        CommittedTerms terms = new CommittedTerms();
        for (int left = in.count("terms"); left > 0; left--) {
            terms.byTerm.put(in.number("term"),
                    new Range(in.number("first"), in.number("last"), in.version() > 1 ? in.number("elected") : 0));
        }
        long checksum = checksum(bytes, in.offset());
        if (in.fixed("checksum") != checksum) {
            throw new CorruptStateException("the checksum of the terms does not match");
        }
        return terms;
    }

    synchronized byte[] encode() {
        ValueWriter out = new ValueWriter(FORMAT).count(byTerm.size());
        byTerm.forEach(
                (term, range) -> out.number(term).number(range.first()).number(range.last()).number(range.elected()));
        return out.fixed(checksum(out.toBytes(), out.size())).toBytes();
    }

    private static long checksum(byte[] bytes, int length) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, length);
        return checksum.getValue();
    }

    void add(long index, long term) {
        add(index, term, 0);
    }

    /** @param elected the leader's time in the entry that begins its term; 0 for any other entry */
    synchronized void add(long index, long term, long elected) {
        if (index > 0 && term > 0) {
            byTerm.merge(term, new Range(index, index, elected), Range::plus);
        }
        if (byTerm.size() > MOST_TERMS) {
            byTerm.pollFirstEntry();
        }
    }

    /** Adds what another member knows. {@code other} must not be shared between threads. */
    void addAll(CommittedTerms other) {
        other.byTerm.forEach((term, range) -> {
            add(range.first(), term, range.elected());
            add(range.last(), term);
        });
    }

    /** Returns an entry of this history that the other one cannot have, or 0. Terms never decrease along a log. */
    synchronized long contradictionBy(CommittedTerms other) {
        for (var ours : byTerm.entrySet()) {
            var later = other.byTerm.higherEntry(ours.getKey());
            var earlier = other.byTerm.lowerEntry(ours.getKey());
            if (later != null && later.getValue().first() <= ours.getValue().last()) {
                return ours.getValue().last();
            }
            Range same = other.byTerm.get(ours.getKey());
            if ((earlier != null && earlier.getValue().last() >= ours.getValue().first())
                    || (same != null && same.isOfAnotherElection(ours.getValue()))) {
                return ours.getValue().first();
            }
        }
        return 0;
    }
}
