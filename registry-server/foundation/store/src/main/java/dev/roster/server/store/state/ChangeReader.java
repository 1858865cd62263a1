package dev.roster.server.store.state;

import dev.roster.server.store.ChangeSink;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.state.KeyIndex.KeyChain;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Reads the history of some ranges, concurrently with the thread that appends to it.
 *
 * <p>Two strategies give the same result. Scanning by revision visits every change, which suits few revisions and
 * ranges that hold most keys. Scanning by key visits the versions of the keys in the ranges, which suits many revisions
 * and few keys: otherwise a thousand watches that resume after a pause would each read the entire history.
 */
final class ChangeReader {

    /** Revisions scanned between two checks for compaction. */
    private static final int READ_TOGETHER = 64;

    /** Minimum number of revisions for which a scan by key is tried. */
    private static final int LONG_STRETCH = 256;

    /** A scan by key gives up after (revisions / this) versions, which limits the wasted work. */
    private static final int VERSIONS_PER_REVISION = 4;

    /** Keys examined to let a watch skip compacted revisions: some milliseconds. */
    private static final int MAX_KEYS_TO_SKIP = 65_536;

    private final Contents contents;
    private final RangeSet ranges;
    private final ChangeSink sink;
    private boolean stopped;

    ChangeReader(Contents contents, RangeSet ranges, ChangeSink sink) {
        this.contents = contents;
        this.ranges = ranges;
        this.sink = sink;
    }

    /** Implements {@link StateMachine#skipUnchanged}. */
    static Revision skipUnchanged(Contents contents, RangeSet ranges, Revision after) {
        long until = contents.revision().value();
        int looked = 0;
        for (KeyRange range : ranges.ranges()) {
            for (KeyChain chain : contents.keys.in(range)) {
                // Pruning hides a version only behind a compacted one, which then fails the check.
                until = Math.min(until, chain.firstChangeAfter(after.value()) - 1);
                contents.checkKept(++looked > MAX_KEYS_TO_SKIP ? after.value() : until);
            }
            // After the scan, because a deletion is noted before its key leaves the index.
            if (contents.deletions.latestIn(range) > after.value()) {
                throw new RevisionCompactedException(contents.oldest());
            }
        }
        return new Revision(Math.max(until, after.value()));
    }

    /** Reports the changes after one revision and up to another. Returns the last revision scanned. */
    long read(long after, long end) {
        if (end - after >= LONG_STRETCH) {
            long[] revisions = new long[(int) Math.min((end - after) / VERSIONS_PER_REVISION, Integer.MAX_VALUE - 8)];
            int found = findByKey(after, end, revisions);
            contents.checkKept(after);
            if (found >= 0) {
                return tellRevisions(revisions, found, end);
            }
        }
        return tellAll(after, end);
    }

    /** Finds revisions with wanted changes, in any order and some more than once. Returns their number, or -1 to give up. */
    private int findByKey(long after, long end, long[] revisions) {
        int found = 0;
        int looked = 0;
        for (KeyRange range : ranges.ranges()) {
            for (KeyChain chain : contents.keys.in(range)) {
                for (Version version = chain.newest(); version != null; version = version.previous) {
                    if (looked++ == revisions.length) {
                        return -1;
                    }
                    if (version.revision <= after) {
                        break;
                    }
                    if (version.revision <= end) {
                        revisions[found++] = version.revision;
                    }
                }
            }
        }
        return found;
    }

    private long tellRevisions(long[] revisions, int count, long end) {
        Arrays.sort(revisions, 0, count);
        for (int i = 0; i < count; i++) {
            long at = revisions[i];
            boolean repeated = i > 0 && revisions[i - 1] == at;
            if (!repeated) {
                tellAll(at - 1, at);
                if (stopped) {
                    return at;
                }
            }
        }
        return end;
    }

    /** Scans every revision. Returns the last one scanned, which is before the end if the sink stops. */
    private long tellAll(long after, long end) {
        long looked = after;
        while (looked < end) {
            long next = Math.min(end, looked + READ_TOGETHER);
            List<Changes> found = find(looked, next);
            contents.checkKept(looked);
            looked = next;
            for (Changes changes : found) {
                if (!sink.changed(changes.revision, changes.events)) {
                    stopped = true;
                    return changes.revision.value();
                }
            }
        }
        return looked;
    }

    private record Changes(Revision revision, List<KeyEvent> events) {}

    private List<Changes> find(long after, long end) {
        List<Changes> found = List.of();
        for (long at = after + 1; at <= end; at++) {
            List<KeyEvent> events = List.of();
            for (Version change = contents.history.first(at); change != null; change = change.next) {
                if (ranges.contains(change.key)) {
                    events = events.isEmpty() ? new ArrayList<>() : events;
                    events.add(change.event());
                }
            }
            if (!events.isEmpty()) {
                found = found.isEmpty() ? new ArrayList<>() : found;
                found.add(new Changes(new Revision(at), events));
            }
        }
        return found;
    }
}
