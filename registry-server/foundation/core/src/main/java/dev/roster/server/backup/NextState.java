package dev.roster.server.backup;

import dev.roster.server.backup.KeyKinds.Policy;
import dev.roster.server.store.BackupReader;
import dev.roster.server.store.BackupReader.BackupHeader;
import dev.roster.server.store.BackupWriter;
import dev.roster.server.store.Command.Restore;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Lease;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Lineage;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.RestoreMark;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StateDraft;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state that a restore is about to swap in: the keys of a backup that go back, and the present ones that stay. Not thread-safe. */
public final class NextState {
    /** For the writes of the present state until the swap. */
    private static final long REVISIONS_AHEAD = 1_000_000;

    /** More than a cluster can sustain. */
    private static final long REVISIONS_PER_SECOND = 100_000;

    /** Records with a time or a random number in them, which two clusters cannot have in common by chance. */
    private static final List<Key> IDENTIFYING = Stream
            .of("audit/entry/", "config/version/", "security/token/", "security/user/")
            .map(Key::of).toList();

    private static final Logger log = LoggerFactory.getLogger(NextState.class);

    private final Store store;
    private final BackupFile file;
    private final ReadView present;
    private final Instant now;
    private final Set<Policy> staying = EnumSet.noneOf(Policy.class);
    private final Revision start;
    private final StateDraft draft;
    private final PutKey mark;

    /** @param cluster the id of this cluster, null if it has none yet */
    NextState(Store store, BackupFile file, @Nullable String cluster, boolean replacesAccess, Instant now)
            throws IOException {
        this.store = store;
        this.file = file;
        this.now = now;
        this.present = Outcome.await(store.linearizableView());
        Origin origin = new Origin();
        file.read(origin::add);
        List<String> ids = Lineage.of(present, cluster).ids();
        List<String> theirs = origin.lineage.ids();
        // Backups of 0.3.0 and earlier name no cluster.
        boolean own = theirs.isEmpty() ? origin.sharesRecord : ids.contains(theirs.getLast());
        if (own) {
            staying.addAll(replacesAccess
                    ? List.of(Policy.STOP, Policy.STAYS)
                    : List.of(Policy.STOP, Policy.STAYS, Policy.ACCESS));
        }
        BackupHeader header = file.contents().header();
        boolean takenHere = own && !theirs.isEmpty() && theirs.getLast().equals(ids.getLast());
        long unknown = takenHere
                ? 0
                : Math.max(0, Duration.between(header.time(), now).toSeconds()) * REVISIONS_PER_SECOND;
        this.start = new Revision(
                Math.max(present.revision().value(), header.revision().value() + unknown) + REVISIONS_AHEAD);
        this.draft = store.draft(start);
        load();
        this.mark = new PutKey(RestoreMark.KEY,
                RestoreMark.next(present, file.id(), now, origin.highestVersion, header.time()));
        List<String> nextIds = own
                ? ids
                : Stream.concat(theirs.stream(), Stream.of(UUID.randomUUID().toString())).toList();
        draft.apply(List.of(mark, new PutKey(Lineage.KEY,
                origin.lineage.continued(nextIds, new Lineage.Gap(header.time(), now)).write())));
    }

    /** What a backup tells about where it comes from. */
    private final class Origin {
        private Lineage lineage = new Lineage(List.of(), List.of());
        private boolean sharesRecord;
        private long highestVersion;

        void add(KeyValue stored) {
            lineage = stored.key().equals(Lineage.KEY) ? Lineage.read(stored.value()) : lineage;
            highestVersion = Math.max(highestVersion, RestoreMark.versionOf(stored.key()));
            sharesRecord = sharesRecord
                    || (IDENTIFYING.stream().anyMatch(stored.key()::startsWith)
                            && present.find(stored.key()).filter(stored::equals).isPresent());
        }
    }

    private void load() throws IOException {
        file.read(new BackupReader.Sink() {
            @Override
            public void lease(LeaseId id, Duration ttl) {
                draft.add(new Lease(id, ttl));
            }

            @Override
            public void key(KeyValue key) {
                Policy policy = policyOf(key);
                if (policy != Policy.DROPPED && !staying.contains(policy)) {
                    // An equal key takes its memory only once.
                    draft.add(present.find(key.key()).filter(key::equals).orElse(key));
                }
            }
        });
        keptRanges().forEach(range -> present.scan(range, key -> {
            if (hasLease(key.lease())) {
                draft.add(key);
            }
            return true;
        }));
    }

    /** A key of an undeclared kind goes back. */
    private static Policy policyOf(KeyValue key) {
        return KeyKinds.of(key.key()).orElse(Policy.GOES_BACK);
    }

    /** Takes over a present lease, unless it has just expired. */
    private boolean hasLease(LeaseId id) {
        Optional<Lease> lease = store.findLease(id);
        lease.ifPresent(draft::add);
        return id.isNone() || lease.isPresent();
    }

    private List<KeyRange> keptRanges() {
        return staying.stream().flatMap(policy -> policy.ranges().stream()).toList();
    }

    /** Returns whether the backup is of this cluster, or of one that it was restored from. */
    public boolean isOwn() {
        return !staying.isEmpty();
    }

    public ReadView view() {
        return draft.view();
    }

    /** Returns the state that is about to be replaced. */
    public ReadView present() {
        return present;
    }

    public Revision backupRevision() {
        return file.contents().header().revision();
    }

    public Instant now() {
        return now;
    }

    /**
     * Makes the changes that a rule derives from each key of a range, in this state or the present one. A key that it cannot read is
     * left alone, since damaged data may be the reason for the restore.
     *
     * @param rule returns puts, which may name a present lease, and deletions
     */
    public void forEach(ReadView source, KeyRange range, Function<KeyValue, List<? extends Operation>> rule) {
        for (KeyValue stored : source.read(range, Integer.MAX_VALUE).keys()) {
            List<? extends Operation> changes = List.of();
            try {
                changes = rule.apply(stored);
            } catch (StoreException e) {
                throw e;
            } catch (RuntimeException e) {
                log.warn("{} cannot be checked, and is restored as it is in the backup", stored.key(), e);
            }
            draft.apply(changes.stream().filter(one -> !(one instanceof PutKey put) || hasLease(put.lease())).toList());
        }
    }

    long bytes() {
        return draft.bytes();
    }

    /** Writes it without the keys that stay as they are, which the {@link #command} copies. */
    void writeTo(DataOutput output) throws IOException {
        ReadView view = view();
        BackupHeader header = file.contents().header();
        BackupWriter.write(output, new BackupHeader(header.origin(), view.revision(), header.time()),
                file.contents().dataVersion(),
                draft.leases(), keys -> view.scan(KeyRange.ALL, key -> {
                    if (!key.key().equals(RestoreMark.KEY)
                            && (key.modified().isAfter(start) || !staying.contains(policyOf(key)))) {
                        keys.accept(key);
                    }
                    return true;
                }));
    }

    /** Returns the command that swaps it in, unless a stop or a data key that the rules have not seen was recorded since. */
    Restore command(Key parts, boolean ontoEmpty) {
        List<Compare> conditions = !isOwn()
                ? List.of()
                : Stream.concat(Policy.STOP.ranges().stream(), Stream.of(KeyRange.prefix("config/secret-key/")))
                        .map(range -> new Compare(range, Compare.Field.MODIFIED, Compare.Relation.LESS,
                                present.revision().value() + 1, null))
                        .toList();
        return new Restore(parts, ontoEmpty, mark, keptRanges(), conditions);
    }
}
