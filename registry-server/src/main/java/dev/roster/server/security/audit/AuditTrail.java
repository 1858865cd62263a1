package dev.roster.server.security.audit;

import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.audit.AuditSealer.AuditMark;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.OperationResult.KeysRead;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Reads and verifies the audit log. May be used by any thread; shows this member's replica. */
public final class AuditTrail {

    /** Most entries that one page looks at. */
    static final int MAX_LOOKED_AT = 5_000;

    private static final int READ_AT_ONCE = 500;

    private final Store store;

    /** Makes it. */
    public AuditTrail(Store store) {
        this.store = store;
    }

    /**
     * Lists entries, newest first.
     *
     * @param limit most entries wanted, 1 or more
     * @param revision the revision of the pages before, null for the first page
     * @param before the number before which to begin, null for the first page
     * @throws dev.roster.server.store.StoreException.RevisionCompactedException if the revision of the pages before is no longer kept
     */
    public AuditPage list(Caller caller, AuditQuery query, int limit, @Nullable Long revision, @Nullable Long before) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        ReadView view = revision == null ? store.view() : store.viewAt(new Revision(revision));
        long end = before == null ? mark(view, AuditKeys.HEAD, AuditMark.START).number() : before - 1;
        long first = mark(view, AuditKeys.ANCHOR, AuditMark.START).number() + 1;
        List<AuditLink> found = new ArrayList<>();
        long lookedAt = 0;
        while (end >= first) {
            long from = Math.max(first, end - READ_AT_ONCE + 1);
            for (KeyValue stored : view.read(AuditKeys.entries(from, end), READ_AT_ONCE).keys().reversed()) {
                AuditLink link = AuditLink.read(stored);
                if (query.matches(link.entry())) {
                    found.add(link);
                }
                lookedAt++;
                if (found.size() == limit || lookedAt == MAX_LOOKED_AT) {
                    return new AuditPage(view.revision().value(), found, link.number() > first ? link.number() : null);
                }
            }
            end = from - 1;
        }
        return new AuditPage(view.revision().value(), found, null);
    }

    /** Follows the chain from its first entry to its last, and tells the first that does not fit. */
    public AuditVerdict verify(Caller caller) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        ReadView view = store.view();
        ChainCheck check = new ChainCheck(mark(view, AuditKeys.ANCHOR, AuditMark.START));
        KeyRange range = AuditKeys.ENTRIES;
        boolean more = true;
        while (more && !check.isOver()) {
            KeysRead read = view.read(range, READ_AT_ONCE);
            read.keys().forEach(check::add);
            more = read.more();
            range = more ? range.after(read.keys().getLast().key()) : range;
        }
        return check.verdict(view.revision().value(), mark(view, AuditKeys.HEAD, AuditMark.START),
                view.count(AuditKeys.PENDING));
    }

    private static AuditMark mark(ReadView view, Key key, AuditMark otherwise) {
        return view.find(key).map(AuditMark::read).orElse(otherwise);
    }

    /**
     * Some of the audit log at one revision.
     *
     * @param revision the store revision that this shows
     * @param entries newest first
     * @param next number of the entry before which to go on; null if everything was looked at; there may be more even if nothing
     *     was found yet
     */
    public record AuditPage(long revision, List<AuditLink> entries, @Nullable Long next) {
        public AuditPage {
            entries = List.copyOf(entries);
        }
    }

    /**
     * What is looked for in the audit log; null stands for anything.
     *
     * @param caller name of the user
     * @param action what the action begins with, such as {@code config.}; several beginnings have commas between them
     * @param outcome {@code done}, the code of a problem, or {@code refused} for any problem
     * @param target what a value of the target, or the name of what was changed, has, upper and lower case being the same
     * @param from no earlier
     * @param to earlier than this
     * @param namespace the namespace of the target
     */
    public record AuditQuery(@Nullable String caller, @Nullable String action, @Nullable String outcome,
            @Nullable String target, @Nullable Instant from, @Nullable Instant to, @Nullable String namespace) {

        /** Looks in all namespaces, and at what belongs to none. */
        public AuditQuery(@Nullable String caller, @Nullable String action, @Nullable String outcome,
                @Nullable String target, @Nullable Instant from, @Nullable Instant to) {
            this(caller, action, outcome, target, from, to, null);
        }

        boolean matches(AuditEntry entry) {
            return (caller == null || caller.equals(entry.caller()))
                    && (action == null || Arrays.stream(action.split(",")).anyMatch(entry.action()::startsWith))
                    && (outcome == null || outcome.equals(entry.outcome())
                            || (outcome.equals("refused") && !entry.outcome().equals(AuditLog.DONE)))
                    && (namespace == null || namespace.equals(entry.target().get("namespace")))
                    && (target == null || hasTarget(entry, target))
                    && (from == null || !entry.at().isBefore(from)) && (to == null || entry.at().isBefore(to));
        }

        private static boolean hasTarget(AuditEntry entry, String wanted) {
            String lower = wanted.toLowerCase(Locale.ROOT);
            return entry.target().values().stream().anyMatch(value -> value.toLowerCase(Locale.ROOT).contains(lower))
                    || entry.changes().stream()
                            .anyMatch(change -> change.what().toLowerCase(Locale.ROOT).contains(lower));
        }
    }

    /**
     * What came of a verification.
     *
     * @param revision the store revision that was verified
     * @param first number of the first entry that should be there
     * @param last number of the last one
     * @param verified how many were found right, from the first on
     * @param head hash of the last entry; whoever notes it down can tell later whether that entry is still the same
     * @param pending entries that are stored and not in the chain yet
     * @param flaw what is wrong, null if nothing is
     */
    public record AuditVerdict(long revision, long first, long last, long verified, String head, long pending,
            @Nullable Flaw flaw) {

        /**
         * What does not fit.
         *
         * @param number number of the first entry that does not
         * @param problem what is wrong with it
         */
        public record Flaw(long number, String problem) {}
    }
}
