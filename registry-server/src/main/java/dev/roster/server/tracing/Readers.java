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
 * What has become of one publication at this member. It keeps few readers however many there are, and gives them out in waves: when
 * none has come for a while, the last one is known. Each wave waits twice as long as the one before, so there are few. Not thread-safe.
 */
final class Readers {
    /** Most readers that are shown because they were first; as many again of those that refused. */
    static final int MAX_SHOWN = 20;
    static final Duration QUIET = Duration.ofSeconds(5);
    /** A wave that never falls quiet ends after so many times its quiet. */
    private static final int LONGEST_WAVE = 6;

    /**
     * What an application has reported.
     *
     * @param errors how many; 0 if it has applied the version
     */
    record Reader(String client, @Nullable String application, String item, long version, int errors, Instant at) {}

    /**
     * What has happened since the wave before. The numbers count from the publication on.
     *
     * @param lastSent when a stream took it last, null if none did
     * @param readers those that are shown, in the order of time; the last one is the last of all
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

    /** Takes the wave that is over, or with {@code anyway} the one under way. */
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
