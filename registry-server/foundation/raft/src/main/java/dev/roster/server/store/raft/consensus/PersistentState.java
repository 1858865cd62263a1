package dev.roster.server.store.raft.consensus;

import dev.roster.server.store.raft.MemberStartException;
import dev.roster.server.store.raft.disk.Divergence;
import dev.roster.server.store.raft.disk.MemberDirectory;
import dev.roster.server.store.raft.disk.NonVotingRecovery;
import dev.roster.server.store.raft.disk.VoteLedger;
import dev.roster.server.store.raft.log.HighWaterMark;
import dev.roster.server.store.raft.log.SegmentFile;
import io.atomix.protocols.raft.storage.RaftStorage;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.protocols.raft.storage.system.Configuration;
import io.atomix.protocols.raft.storage.system.MetaStore;
import io.atomix.storage.journal.Indexed;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A member's persistent state besides the log and snapshots, each part in its own file.
 *
 * @param votes its last vote
 * @param abstention whether it must not vote
 * @param mark how much of the log it has acknowledged
 * @param configurations the member lists
 * @param committed an entry that it knows to be committed
 * @param terms the file of its {@link CommittedTerms}
 * @param divergence whether its data differs from the majority's
 */
public record PersistentState(VoteLedger votes, NonVotingRecovery abstention, HighWaterMark mark,
        ConfigurationLedger configurations, HighWaterMark committed, Path terms, Divergence divergence) {

    /**
     * Opens the files.
     *
     * @param log prefix of the files of the log
     * @throws MemberStartException if one is damaged, missing though there is a log, or can't be written
     */
    public static PersistentState open(Path directory, String log) {
        try {
            return new PersistentState(new VoteLedger(directory.resolve("votes")),
                    new NonVotingRecovery(directory.resolve("abstains")),
                    HighWaterMark.open(directory.resolve("mark"), !SegmentFile.list(directory, log).isEmpty()),
                    ConfigurationLedger.open(directory.resolve("members")),
                    HighWaterMark.open(directory.resolve("committed"), false), directory.resolve("terms"),
                    new Divergence(directory.resolve(Divergence.FILE)));
        } catch (UncheckedIOException e) {
            throw MemberDirectory.unusable(directory, MemberDirectory.causeOf(e));
        }
    }

    /** See {@link ConfigurationLedger#completeFrom}. */
    public void completeMembers(Indexed<RaftLogEntry> last, RaftStorage storage) {
        configurations.completeFrom(last, () -> listedMembers(storage));
    }

    /**
     * Returns the member list in Atomix's own file, null if it has none.
     *
     * @throws MemberStartException if it can't be read
     */
    public static @Nullable Configuration listedMembers(RaftStorage storage) {
        try (MetaStore file = storage.openMetaStore()) {
            try {
                return file.loadConfiguration();
            } catch (RuntimeException e) {
                // The file has no checksum, so its decoder can fail in any way.
                throw new MemberStartException(
                        "The file " + storage.directory().toPath().resolve(storage.prefix() + ".conf")
                                + ", which holds the list of members, is damaged.",
                        MemberStartException.TAKE_STATE_ANEW, e);
            }
        }
    }

    /** Atomix starts with the member list in its own file, which may be older than the ledger's. */
    public void restoreMembers(RaftStorage storage) {
        configurations.latest().ifPresent(latest -> {
            try (MetaStore file = storage.openMetaStore()) {
                file.storeConfiguration(latest);
            }
        });
    }
}
