package dev.roster.server.store.raft.log;

import dev.roster.server.store.raft.MemberStartException;
import dev.roster.server.store.raft.disk.MemberDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks all log segments before Atomix opens them: removes what a crash left incomplete, and rejects corruption.
 *
 * <p>Atomix 3.1.12 deletes every segment after a corrupt one when it opens the log, treats the first unreadable entry
 * as the end, and cannot start with a segment that was created but never written. An empty last segment makes it treat
 * the entire log as empty when it votes.
 */
public final class LogInspection {

    private static final Logger LOG = LoggerFactory.getLogger(LogInspection.class);

    private LogInspection() {}

    /**
     * Checks the log, and repairs its tail if that loses nothing acknowledged. A log may end before the mark if a
     * snapshot covers the gap: that results from a crash while a short log is being reset for a leader's snapshot.
     *
     * @param name prefix of the files
     * @param covered the last entry in the snapshot, 0 if there is none; the snapshot is checked elsewhere
     * @return the last file
     * @throws MemberStartException if entries are missing
     */
    public static Optional<SegmentFile> check(Path directory, String name, HighWaterMark mark, long covered) {
        List<SegmentFile> segments = new ArrayList<>(
                SegmentFile.list(directory, name).stream().map(SegmentFile::read).toList());
        dropUnwritten(segments, mark);
        SegmentFile before = null;
        for (SegmentFile segment : segments) {
            if (!segment.hasKnownHeader()) {
                throw damaged(segment, "its header is not one that this version knows");
            }
            if (before != null) {
                checkJoin(before, segment);
            }
            before = segment;
        }
        if (before != null) {
            checkEnd(before, mark, covered);
            if (before.isEmpty() && !before.endsCleanly()) {
                // The repair has left the file without entries.
                return check(directory, name, mark, covered);
            }
        } else if (mark.index() > covered) {
            throw endMissing(directory, 0, mark);
        }
        segments.forEach(segment -> SegmentFile.pad(segment.path(), segment.end()));
        return Optional.ofNullable(before);
    }

    /** Atomix recreates an unwritten segment when it needs one. */
    private static void dropUnwritten(List<SegmentFile> segments, HighWaterMark mark) {
        while (!segments.isEmpty()) {
            SegmentFile last = segments.getLast();
            boolean unwritten = last.isBlank()
                    || (segments.size() > 1 && last.hasKnownHeader() && last.isEmpty() && last.endsCleanly()
                            && last.firstIndex() > mark.index());
            if (!unwritten) {
                return;
            }
            LOG.info("Removing {}, which was created just before this member stopped and never used", last.path());
            try {
                Files.delete(last.path());
            } catch (IOException e) {
                throw new UncheckedIOException("cannot delete " + last.path(), e);
            }
            MemberDirectory.syncDirectory(last.path().toAbsolutePath().getParent());
            segments.removeLast();
        }
    }

    private static void checkJoin(SegmentFile before, SegmentFile next) {
        if (!before.endsCleanly()) {
            throw damaged(before, "entry " + (before.lastIndex() + 1) + " at byte " + before.end() + " can't be read");
        }
        if (next.firstIndex() != before.lastIndex() + 1) {
            throw damaged(next,
                    "it begins with entry " + next.firstIndex() + ", and the file before it ends with entry "
                            + before.lastIndex());
        }
    }

    private static void checkEnd(SegmentFile last, HighWaterMark mark, long covered) {
        if (!last.endsCleanly()) {
            if (last.lastIndex() < mark.index() || last.isCorruptAtEnd()) {
                throw damaged(last, "entry " + (last.lastIndex() + 1) + " at byte " + last.end() + " can't be read");
            }
            LOG.warn(
                    "Erasing the end of {} from byte {}: entry {} was being written when this member stopped, and was never "
                            + "acknowledged",
                    last.path(), last.end(), last.lastIndex() + 1);
            last.eraseAfter(last.lastIndex());
        }
        if (last.lastIndex() < mark.index()) {
            if (mark.index() > covered) {
                throw endMissing(last.path(), last.lastIndex(), mark);
            }
            return;
        }
        if (mark.term() > 0 && mark.index() >= last.firstIndex() && last.termOf(mark.index()) != mark.term()) {
            throw damaged(last, "entry " + mark.index() + " is of term " + last.termOf(mark.index())
                    + ", this member has acknowledged one of term " + mark.term());
        }
    }

    private static MemberStartException endMissing(Path path, long last, HighWaterMark mark) {
        return new MemberStartException("The log in " + path + " ends with entry " + last
                + ", but this member has acknowledged entries up to " + mark.index() + ": its end is lost.",
                MemberStartException.TAKE_STATE_ANEW);
    }

    private static MemberStartException damaged(SegmentFile segment, String why) {
        return new MemberStartException("The file " + segment.path() + " of the log is damaged: " + why + ".",
                MemberStartException.TAKE_STATE_ANEW);
    }
}
