package dev.roster.server.security.audit;

import dev.roster.server.store.ChangeCursor;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Compare;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.OperationResult.KeysRead;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends pending entries to the chain, and lets {@link AuditCleaner} drop old ones. Runs only on the leader; if two
 * members believe that they lead, a compare on the head lets only one succeed. Not thread-safe.
 */
public final class AuditSealer {

    /** Entries that one transaction adds: each takes two operations. */
    static final int BATCH = 200;

    /** Approximate bytes per transaction; a command may have 2 MB. */
    private static final int MAX_BATCH_BYTES = 512 * 1024;

    /** How many entries are sorted by revision at once: more than arrive in a second. */
    private static final int SORTED = 2000;

    private static final Logger log = LoggerFactory.getLogger(AuditSealer.class);

    private final Store store;
    private final AuditCleaner cleaner;
    private final Counter sealed;

    /** All entries written up to this revision are sealed; null if unknown. */
    private @Nullable Revision sealedUpTo;

    /**
     * Creates the sealer; nothing happens until {@link #round} is called.
     *
     * @param store the undecorated store, because these writes are not audited
     * @param tooLarge whether a full store needs old entries dropped, whatever the policy
     */
    public AuditSealer(Store store, AuditWriter writer, AuditPolicy policy, BooleanSupplier tooLarge,
            InstantSource clock,
            MeterRegistry meters) {
        this.store = store;
        this.cleaner = new AuditCleaner(store, writer, policy, tooLarge, clock);
        this.sealed = Counter.builder("roster.audit.entries")
                .description("Entries that this member has added to the chain of the audit log").register(meters);
    }

    /** Seals pending entries. Failed writes are retried in the next round. */
    public void round() {
        boolean more = true;
        while (more) {
            more = seal(store.view());
            cleaner.clean();
        }
    }

    /** Seals pending entries of a view; returns whether there are more. */
    private boolean seal(ReadView view) {
        Waiting waiting = waitingIn(view);
        sealedUpTo = null;
        Optional<KeyValue> head = view.find(AuditKeys.HEAD);
        AuditMark mark = head.map(AuditMark::read).orElse(AuditMark.START);
        Compare unchanged = AuditCleaner.unchanged(AuditKeys.HEAD, head);
        Deque<KeyValue> left = new ArrayDeque<>(waiting.entries());
        // All batches are proposed at once: one per commit would fall behind more than BATCH concurrent writers.
        List<CompletableFuture<TxnResult>> batches = new ArrayList<>();
        while (!left.isEmpty()) {
            List<Operation> operations = new ArrayList<>();
            AuditMark end = takeBatch(left, mark, operations);
            long entries = end.number() - mark.number();
            batches.add(store.commit(new Txn(List.of(unchanged), operations, List.of())).thenApply(result -> {
                sealed.increment(result.succeeded() ? (double) entries : 0);
                return result;
            }));
            mark = end;
            unchanged = Compare.valueIs(AuditKeys.HEAD, end.write());
        }
        if (!batches.stream().allMatch(batch -> Outcome.await(batch).succeeded())) {
            return false;
        }
        sealedUpTo = waiting.upTo();
        return !view.revision().equals(waiting.upTo());
    }

    /** Takes one batch, collects the operations that append it after a mark, and returns the new head. */
    private static AuditMark takeBatch(Deque<KeyValue> waiting, AuditMark head, List<Operation> operations) {
        AuditMark mark = head;
        int bytes = 0;
        for (int added = 0; added < BATCH && !waiting.isEmpty(); added++) {
            bytes += waiting.getFirst().value().size();
            if (added > 0 && bytes > MAX_BATCH_BYTES) {
                break;
            }
            KeyValue one = waiting.removeFirst();
            AuditLink link = AuditLink.after(mark, one.created().value(), one.value().toBytes());
            operations.add(new PutKey(AuditKeys.entry(link.number()), link.write()).withoutPrevious());
            operations.add(new DeleteKeys(one.key()).withoutPrevious());
            mark = link.mark();
        }
        operations.add(new PutKey(AuditKeys.HEAD, mark.write()).withoutPrevious());
        return mark;
    }

    /**
     * Pending entries in revision order.
     *
     * @param upTo the list is complete up to this revision; null if unknown
     */
    private record Waiting(List<KeyValue> entries, @Nullable Revision upTo) {}

    /** Prefers the change history, because a range read must skip all keys deleted in the last minutes. */
    private Waiting waitingIn(ReadView view) {
        Revision after = sealedUpTo;
        if (after != null && !after.isAfter(view.revision())) {
            try {
                return writtenAfter(after, view);
            } catch (RevisionCompactedException e) {
                log.debug("The history since revision {} is gone: all entries that wait are read", after);
            }
        }
        KeysRead read = view.read(AuditKeys.PENDING, SORTED);
        return new Waiting(inOrder(read.keys()), read.more() ? null : view.revision());
    }

    private Waiting writtenAfter(Revision after, ReadView view) {
        List<KeyValue> found = new ArrayList<>();
        try (ChangeCursor cursor = store.cursor(List.of(AuditKeys.PENDING), after, () -> {})) {
            cursor.read(view.revision().value(), (_, events) -> {
                for (KeyEvent event : events) {
                    if (event.current() != null) {
                        // Another leader may have sealed it since.
                        view.find(event.key()).ifPresent(found::add);
                    }
                }
                return found.size() < SORTED;
            });
            return new Waiting(inOrder(found), cursor.position());
        }
    }

    @SuppressWarnings("BoxingComparator")
    private static List<KeyValue> inOrder(List<KeyValue> entries) {
        return entries.stream()
                .sorted(Comparator.comparing((KeyValue one) -> one.created().value()).thenComparing(KeyValue::key))
                .toList();
    }

    /**
     * How long entries are kept.
     *
     * @param maxEntries most entries in the chain, 100 or more
     * @param maxAge how old they may be
     */
    public record AuditPolicy(long maxEntries, Duration maxAge) {}

    /**
     * A position in the chain.
     *
     * @param number number of an entry, 0 before the first
     * @param hash its hash, 64 hexadecimal digits
     */
    public record AuditMark(long number, String hash) {
        static final AuditMark START = new AuditMark(0, AuditLink.NONE);

        private static final int VERSION = 1;

        static AuditMark read(KeyValue stored) {
            ValueReader reader = new ValueReader(stored.value(), VERSION);
            AuditMark mark = new AuditMark(reader.number("number"), HexFormat.of().formatHex(reader.bytes("hash")));
            reader.end();
            return mark;
        }

        Value write() {
            return new ValueWriter(VERSION).number(number).bytes(HexFormat.of().parseHex(hash)).toValue();
        }
    }
}
