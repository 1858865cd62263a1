package dev.roster.server.store;

import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.StoreException.InvalidCommandException;
import dev.roster.server.store.StoreException.LeaseExistsException;
import java.time.Duration;
import java.util.List;

/**
 * An immutable change that is proposed to the log. Anything nondeterministic, such as an id, a default or a relative
 * revision, is resolved before it is proposed.
 */
public sealed interface Command
        permits Txn, Command.GrantLease, Command.RevokeLeases, Command.ExpireLeases, Command.Compact,
        Command.Restore, Command.CommitParts, Command.RaiseDataVersion {
    /**
     * Commits a transaction that is too large for one command, atomically and at one revision. Its parts were staged
     * under a key prefix: each value is a {@link TxnPart}, in key order. The operations of all parts run if all their
     * compares hold; otherwise none does. The parts are deleted either way.
     *
     * <p>The command is rejected without effect if parts are missing, corrupt, too many or too large in total, and for
     * any reason for which a {@link Txn} is.
     *
     * @param parts key prefix of the parts
     * @param count the expected number of parts, 1 to {@value #MAX_PARTS}
     */
    record CommitParts(Key parts, int count) implements Command {

        public static final int MAX_PARTS = 1024;

        /** Maximum total size of the parts. Bounds the history of one command: the parts plus their writes. */
        public static final int MAX_BYTES = 48 * 1024 * 1024;

        /** Maximum total of operations, and of compares: blocks other commands for about 0.1 s. */
        public static final int MAX_OPERATIONS = 65_536;

        public CommitParts {
            if (count < 1 || count > MAX_PARTS) {
                throw new InvalidCommandException("count", count, "1 to " + MAX_PARTS + " parts");
            }
        }
    }

    /**
     * Discards what was superseded at or before a revision. Reads and watches from before it are rejected afterwards.
     *
     * @param revision the oldest revision to keep; neither in the future nor compacted already
     */
    record Compact(Revision revision) implements Command {}

    /**
     * Revokes expired leases, as {@link RevokeLeases} does, unless a leader of a later term has taken over lease
     * expiry. Keep-alives are not logged, so only the leader that receives them knows which leases have expired. A
     * deposed leader's command may reach the log much later, and must then have no effect.
     *
     * @param term of the proposing leader, 1 or more
     * @param ids the leases, at most {@link RevokeLeases#MAX_LEASES}; empty to take over lease expiry. Unknown leases
     *     are ignored
     */
    record ExpireLeases(long term, List<LeaseId> ids) implements Command {
        public ExpireLeases {
            ids = List.copyOf(ids);
            if (term < 1) {
                throw new InvalidCommandException("term", term, "1 or more");
            }
            if (ids.size() > RevokeLeases.MAX_LEASES) {
                throw new InvalidCommandException("ids", ids.size() + " leases", "at most " + RevokeLeases.MAX_LEASES);
            }
        }
    }

    /**
     * Grants a lease that keys may attach to.
     *
     * @param id not {@link LeaseId#NONE}; a lease that exists already is rejected with {@link LeaseExistsException}
     * @param ttl from {@link #MIN_TTL} to {@link #LONGEST_TTL}; the deadline counts from when the leader applies the
     *     entry
     */
    record GrantLease(LeaseId id, Duration ttl) implements Command {

        /** Minimum TTL: below it, one lost packet would expire a lease. */
        public static final Duration MIN_TTL = Duration.ofSeconds(1);

        /** Maximum TTL of instances and checks. */
        public static final Duration MAX_TTL = Duration.ofDays(1);

        /** Longest time to live: etcd's 9,000,000,000 s, whose nanoseconds just fit a long. */
        public static final Duration LONGEST_TTL = Duration.ofHours(2_500_000);

        public GrantLease {
            if (id.isNone()) {
                throw new InvalidCommandException("id", id, "an id other than 0");
            }
            if (ttl.compareTo(MIN_TTL) < 0 || ttl.compareTo(LONGEST_TTL) > 0) {
                throw new InvalidCommandException("ttl", ttl, MIN_TTL + " to " + LONGEST_TTL);
            }
        }
    }

    /**
     * Raises the {@link DataVersion} irreversibly; a lower one has no effect. The result is that of an empty
     * transaction. Proposed only when every member supports the version; an older program that is started later stops
     * at this command instead of misreading the rest of the log.
     */
    record RaiseDataVersion(DataVersion version) implements Command {}

    /**
     * Atomically replaces the entire state with a backup. The backup was staged in parts under a key prefix: their
     * values, concatenated in key order, are the output of {@link BackupWriter}. It is fully verified first; a corrupt
     * backup is rejected without effect.
     *
     * <p>Keys keep the versions and revisions of the backup. The store continues without history, at a revision above
     * both its own and the backup's: watchers are notified of a compaction and start over. Every lease of the backup
     * gets a full TTL.
     *
     * @param parts key prefix of the parts, which are deleted
     * @param ontoEmpty whether to reject the command if there are other keys, or leases
     * @param mark a key without a lease that is written with the restore, to record what was restored
     * @param kept ranges whose present keys stay, with their leases, unless the backup has the same key
     * @param conditions unless they hold, the command is rejected with the field {@code conditions}
     */
    record Restore(Key parts, boolean ontoEmpty, PutKey mark, List<KeyRange> kept,
            List<Compare> conditions) implements Command {
        /** Creates a restore that keeps nothing. */
        public Restore(Key parts, boolean ontoEmpty, PutKey mark) {
            this(parts, ontoEmpty, mark, List.of(), List.of());
        }

        public Restore {
            kept = List.copyOf(kept);
            conditions = List.copyOf(conditions);
            if (!mark.lease().isNone()) {
                throw new InvalidCommandException("mark", mark.lease(), "no lease");
            }
        }
    }

    /** Revokes leases and deletes their keys, at one revision. Unknown leases are ignored. */
    record RevokeLeases(List<LeaseId> ids) implements Command {

        /** Maximum number of leases in one command, so that it does not delay later commands for long. */
        public static final int MAX_LEASES = 1024;

        public RevokeLeases {
            ids = List.copyOf(ids);
            if (ids.size() > MAX_LEASES) {
                throw new InvalidCommandException("ids", ids.size() + " leases", "at most " + MAX_LEASES);
            }
        }
    }
}
