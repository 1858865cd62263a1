package dev.roster.server.store.raft.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a member that has lost its data from voting until it has recovered everything it may have acknowledged.
 *
 * <p>Such a member was part of a quorum for entries that it no longer has, and may have voted in terms that it has
 * forgotten. If it voted, a candidate without those entries could win, and they would be lost. If its log counted, a
 * leader that its forgotten vote deposed could keep committing with its help. So it neither votes nor counts: it
 * accepts entries, but reports that it has none.
 *
 * <p>Recovery ends when an entry created after recovery began is committed: the members with that entry are a majority
 * without this one. Every earlier vote or commit that counted this member also needed one of them, which now knows of
 * it or rejects it; so the leader has all committed entries, and the forgotten vote cannot elect another (Raft §5.4).
 * Neither an entry's commit nor its term shows when it was created, so this member proposes one itself and waits until
 * it is applied locally.
 *
 * <p>A marker file persists the state across restarts. Used by the Raft thread, except for {@link #begin}, which runs
 * earlier, {@link #isOn} and {@link #shownOwnEntry}.
 */
public final class NonVotingRecovery {

    private static final Logger LOG = LoggerFactory.getLogger(NonVotingRecovery.class);

    private final Path file;
    private volatile boolean abstains;
    private volatile boolean hasOwnEntry;

    public NonVotingRecovery(Path file) {
        this.file = file;
        this.abstains = Files.exists(file);
    }

    /** Suspends voting. Durable on return. */
    public void begin() {
        begin("This member has no data, but others do");
    }

    /** Begins to abstain, with a warning that starts with the cause. */
    public void begin(String cause) {
        MemberDirectory.writeSynced(file, new byte[0]);
        hasOwnEntry = false;
        abstains = true;
        LOG.warn("{}: it resyncs from the other members, and votes once it has caught up", cause);
    }

    /** Returns whether this member must neither vote nor count toward a quorum. */
    public boolean isOn() {
        return abstains;
    }

    /** Records that an entry is applied locally which this member proposed since recovery began, or since a restart. */
    public void shownOwnEntry() {
        hasOwnEntry = true;
    }

    /** Returns whether it is safe to vote again. */
    public boolean mayEnd() {
        return hasOwnEntry;
    }

    /** Resumes voting. */
    public void end() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + file, e);
        }
        MemberDirectory.syncDirectory(file.toAbsolutePath().getParent());
        abstains = false;
        LOG.info("This member has resynced and is voting");
    }
}
