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

/** Reads and verifies the audit log in the local replica. Thread-safe. */
public final class AuditTrail {

    /** Maximum number of entries scanned for one page. */
    static final int MAX_LOOKED_AT = 5_000;

    private static final int READ_AT_ONCE = 500;

    private final Store store;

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

    /** Verifies the chain from first to last entry, and reports the first invalid one. */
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
     * A page of the audit log at one revision.
     *
     * @param revision the store revision of this view
     * @param entries newest first
     * @param next the entry number before which to continue; null once all are scanned. Even an empty page may have a
     *     next one
     */
    public record AuditPage(long revision, List<AuditLink> entries, @Nullable Long next) {
        public AuditPage {
            entries = List.copyOf(entries);
        }
    }

    /**
     * A filter for the audit log; null matches anything.
     *
     * @param caller name of the user
     * @param action comma-separated action prefixes, such as {@code config.}
     * @param outcome {@code done}, the code of a problem, or {@code refused} for any problem
     * @param target case-insensitive substring of a target value or of a changed resource's name
     * @param from inclusive start time
     * @param to exclusive end time
     * @param namespace the namespace of the target, or the source of a promotion or copy
     */
    public record AuditQuery(@Nullable String caller, @Nullable String action, @Nullable String outcome,
            @Nullable String target, @Nullable Instant from, @Nullable Instant to, @Nullable String namespace) {

        /** Creates a query without a namespace filter. */
        public AuditQuery(@Nullable String caller, @Nullable String action, @Nullable String outcome,
                @Nullable String target, @Nullable Instant from, @Nullable Instant to) {
            this(caller, action, outcome, target, from, to, null);
        }

        boolean matches(AuditEntry entry) {
            return (caller == null || caller.equals(entry.caller()))
                    && (action == null || Arrays.stream(action.split(",")).anyMatch(entry.action()::startsWith))
                    && (outcome == null || outcome.equals(entry.outcome())
                            || (outcome.equals("refused") && !entry.outcome().equals(AuditLog.DONE)))
                    && (namespace == null || namespace.equals(entry.target().get("namespace"))
                            || namespace.equals(entry.target().get("from")))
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
     * The result of a verification.
     *
     * @param revision the store revision that was verified
     * @param first number of the first entry that should be there
     * @param last number of the last one
     * @param verified the number of valid entries, counted from the first
     * @param head hash of the last entry; keep a copy elsewhere to detect later tampering
     * @param pending entries that are stored and not in the chain yet
     * @param flaw what is wrong, null if nothing is
     */
    public record AuditVerdict(long revision, long first, long last, long verified, String head, long pending,
            @Nullable Flaw flaw) {

        /**
         * A break in the chain.
         *
         * @param number number of the first invalid entry
         * @param problem what is wrong with it
         */
        public record Flaw(long number, String problem) {}
    }
}
