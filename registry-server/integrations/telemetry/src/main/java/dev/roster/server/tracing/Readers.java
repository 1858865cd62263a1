package dev.roster.server.tracing;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The delivery of one publication on this member. Keeps a bounded sample of readers and emits them in waves: a wave
 * ends after a quiet period, when its last reader is known. The period doubles each time, so waves are few. Not
 * thread-safe.
 */
final class Readers {
    /** The first this many readers get spans, and as many of those that rejected the version. */
    static final int MAX_SHOWN = 20;
    static final Duration QUIET = Duration.ofSeconds(5);
    /** A wave that never becomes quiet ends after this many quiet periods. */
    private static final int LONGEST_WAVE = 6;

    /**
     * What an application has reported.
     *
     * @param errors how many; 0 if it has applied the version
     */
    record Reader(String client, @Nullable String application, String item, long version, int errors, Instant at) {}

    /**
     * The activity since the previous wave. The counts are cumulative since the publication.
     *
     * @param lastSent when it was last sent to a stream, null if never
     * @param readers the sampled readers in time order, ending with the last of all
     */
    record Wave(long revision, Instant start, Instant end, int streams, @Nullable Instant lastSent, int applied,
            int refused, List<Reader> readers) {}

    private final long revision;
    private final Instant arrived;
    private final List<Reader> shown = new ArrayList<>();
    private @Nullable Reader lastUnshown;
    private int streams;
    private int applied;
    private int refused;
    private @Nullable Instant lastSent;
    private @Nullable Instant waveBegan;
    private Instant lastHeard;
    private Duration quiet = QUIET;

    Readers(long revision, Instant arrived) {
        this.revision = revision;
        this.arrived = arrived;
        this.lastHeard = arrived;
    }

    Instant arrived() {
        return arrived;
    }

    void sent(Instant now) {
        streams++;
        lastSent = now;
        heard(now);
    }

    void add(Reader reader) {
        int ofItsKind = reader.errors() == 0 ? ++applied : ++refused;
        if (ofItsKind <= MAX_SHOWN) {
            shown.add(reader);
            lastUnshown = null;
        } else {
            lastUnshown = reader;
        }
        heard(reader.at());
    }

    private void heard(Instant now) {
        lastHeard = now;
        waveBegan = Objects.requireNonNullElse(waveBegan, now);
    }

    /** Takes the finished wave or, with {@code anyway}, the unfinished one. */
    Optional<Wave> take(Instant now, boolean anyway) {
        if (waveBegan == null || (!anyway && now.isBefore(lastHeard.plus(quiet))
                && now.isBefore(waveBegan.plus(quiet.multipliedBy(LONGEST_WAVE))))) {
            return Optional.empty();
        }
        Wave wave = new Wave(revision, arrived, lastHeard, streams, lastSent, applied, refused,
                Stream.concat(shown.stream(), Stream.ofNullable(lastUnshown)).toList());
        shown.clear();
        lastUnshown = null;
        waveBegan = null;
        quiet = quiet.multipliedBy(2);
        return Optional.of(wave);
    }
}
