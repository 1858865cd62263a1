package dev.roster.server.store;

import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.StoreException.InvalidCommandException;
import dev.roster.server.store.StoreException.LeaseExistsException;
import java.time.Duration;
import java.util.List;

/**
 * A change that is proposed to the log: a value, finished before it is proposed. Everything ambiguous, such as an id, a
 * default or a relative revision, is resolved by then.
 */
public sealed interface Command
        permits Txn, Command.GrantLease, Command.RevokeLeases, Command.ExpireLeases, Command.Compact,
        Command.Restore, Command.CommitParts, Command.RaiseDataVersion {
    /**
     * Carries out a transaction that is too large for one command, at one moment and at one revision. Its parts were put before,
     * under keys that begin with a prefix: the value of each is a {@link TxnPart}, in key order. If the compares of all parts hold,
     * the operations of all of them are done; if not, none is. The parts are gone afterwards either way.
     *
     * <p>It is refused, and changes nothing, when parts are missing, damaged, too many or too large together, and for all reasons
     * for which a {@link Txn} is.
     *
     * @param parts begins the keys of the parts
     * @param count how many parts there must be, 1 to {@value #MAX_PARTS}
     */
    record CommitParts(Key parts, int count) implements Command {

        /** Most parts. */
        public static final int MAX_PARTS = 1024;

        /**
         * Most bytes of all parts together. It bounds what one command makes of history, which keeps the parts and what was
         * written from them.
         */
        public static final int MAX_BYTES = 48 * 1024 * 1024;

        /** Most operations of all parts together, and most compares: about 0.1 s for which other commands wait. */
        public static final int MAX_OPERATIONS = 65_536;

        public CommitParts {
            if (count < 1 || count > MAX_PARTS) {
                throw new InvalidCommandException("count", count, "1 to " + MAX_PARTS + " parts");
            }
        }
    }

    /**
     * Forgets what was superseded at or before a revision. Reads and watches from before it are refused afterwards.
     *
     * @param revision the oldest revision to keep; neither in the future nor compacted already
     */
    record Compact(Revision revision) implements Command {}

    /**
     * Ends leases whose time is over, as {@link RevokeLeases} does, unless a leader of a later term has begun to judge leases. Keep-alives
     * are not in the log, so that only the leader that takes them knows whose time is over: what an earlier one found out
     * may reach the log long after that one was replaced, and must then do nothing.
     *
     * @param term of the leader that judges, 1 or more
     * @param ids the leases, at most {@link RevokeLeases#MAX_LEASES}; none to begin to judge. Leases that do not exist are passed
     *     over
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
     * @param id not {@link LeaseId#NONE}; a lease that exists already is refused with {@link LeaseExistsException}
     * @param ttl from {@link #MIN_TTL} to {@link #LONGEST_TTL}; the deadline counts from when the leader applies the entry
     */
    record GrantLease(LeaseId id, Duration ttl) implements Command {

        /** Shortest time to live: below it, one lost packet would end a lease. */
        public static final Duration MIN_TTL = Duration.ofSeconds(1);

        /** Longest time to live that members of every {@link DataVersion} take. */
        public static final Duration MAX_TTL = Duration.ofDays(1);

        /** Longest time to live once {@link DataVersion#KEYS} is agreed on: etcd's 9,000,000,000 s, whose nanoseconds just fit a long. */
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
     * Agrees on a newer {@link DataVersion}, for good: a lower one than the present changes nothing. It is answered as an empty
     * transaction is. Proposed only when every member knows the version; a program that does not, and comes later, stops at this
     * command instead of misreading what follows it.
     */
    record RaiseDataVersion(DataVersion version) implements Command {}

    /**
     * Replaces the whole state by that of a backup, at one moment. The backup was put before, in parts, under keys that begin
     * with a prefix: their values, one after another in key order, are what {@link BackupWriter} wrote. It is read and checked
     * wholly before anything is replaced; if it is not whole it is refused and nothing has changed.
     *
     * <p>Keys keep versions and revisions of the backup. The store goes on at a revision greater than its own and the backup's,
     * with no history: whoever follows it is told that what it has seen is compacted, and starts anew. Every lease of the backup
     * gets a full period.
     *
     * @param parts begins the keys of the parts, which are gone afterwards
     * @param ontoEmpty whether it is refused when there are other keys, or leases
     * @param mark a key that is written along with it, without a lease: so that all can see what was restored
     */
    record Restore(Key parts, boolean ontoEmpty, PutKey mark) implements Command {
        public Restore {
            if (!mark.lease().isNone()) {
                throw new InvalidCommandException("mark", mark.lease(), "no lease");
            }
        }
    }

    /**
     * Ends leases and deletes the keys attached to them, at one revision. Leases that do not exist are passed over.
     *
     * @param ids the leases
     */
    record RevokeLeases(List<LeaseId> ids) implements Command {

        /** Most leases in one command: it must not hold up those behind it for long. */
        public static final int MAX_LEASES = 1024;

        public RevokeLeases {
            ids = List.copyOf(ids);
            if (ids.size() > MAX_LEASES) {
                throw new InvalidCommandException("ids", ids.size() + " leases", "at most " + MAX_LEASES);
            }
        }
    }
}
