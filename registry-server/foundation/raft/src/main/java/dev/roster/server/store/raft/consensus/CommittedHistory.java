package dev.roster.server.store.raft.consensus;

import dev.roster.server.store.raft.disk.MemberDirectory;
import dev.roster.server.store.raft.log.HighWaterMark;
import dev.roster.server.store.raft.snapshot.SyncedSnapshotStore.Boundary;
import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.storage.log.entry.InitializeEntry;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a leader from overwriting what this member knows to be committed. Raft rules that out, unless a majority has lost
 * data, as when volumes are restored from older copies. Atomix forgets the commit index at a restart, and trusts everything
 * before a snapshot. Entries are compared one by one; before a snapshot is accepted, the {@link CommittedTerms} are.
 *
 * <p>The member ignores such a leader. It diverges only when that leader has a majority without it: otherwise one member
 * with other data could stop all the rest. Used by the Raft thread, except for {@link #applied} and {@link #known}.
 */
public final class CommittedHistory {

    /** Asks a leader for its {@link CommittedTerms}. */
    public static final String TERMS = "committed-terms";

    private static final Logger LOG = LoggerFactory.getLogger(CommittedHistory.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final DurableRaftContext raft;

    /** An entry that is committed; at most {@link #INTERVAL} old, and not synced. */
    private final HighWaterMark stored;
    private final Path termsFile;
    private final AtomicBoolean termsChanged = new AtomicBoolean();
    private final CommittedTerms terms;
    private volatile Boundary applied = Boundary.NONE;

    /** Set before the member joins its cluster. */
    private volatile @Nullable ClusterCommunicationService messages;
    private long comparedTerm;
    private @Nullable Contradiction contradiction;

    private record Contradiction(MemberId leader, long term, long index) {}

    CommittedHistory(DurableRaftContext raft, HighWaterMark stored, Path termsFile) {
        this.raft = raft;
        this.stored = stored;
        this.termsFile = termsFile;
        this.terms = CommittedTerms.read(termsFile);
        terms.add(stored.index(), stored.term());
    }

    /**
     * Starts noting commits and judging leaders.
     *
     * @param hasMajority completes if that member leads, and has committed an entry of its own
     */
    public void start(ClusterCommunicationService service, Function<MemberId, CompletableFuture<?>> hasMajority) {
        var _ = service.<byte[], byte[]>subscribe(TERMS, Function.identity(), _ -> known().encode(),
                Function.identity(),
                Runnable::run);
        messages = service;
        raft.getThreadContext().schedule(INTERVAL, INTERVAL, () -> {
            Boundary last = applied;
            if (raft.isEnding()) {
                return;
            }
            if (termsChanged.getAndSet(false)) {
                raft.remember(() -> MemberDirectory.writeSynced(termsFile, terms.encode()));
            }
            if (last.index() > stored.index()) {
                raft.remember(() -> stored.raise(last.index(), last.term()));
            }
            Contradiction found = contradiction;
            if (found != null && ignores(found.term())) {
                var _ = hasMajority.apply(found.leader()).thenRunAsync(() -> {
                    if (ignores(found.term())) {
                        raft.diverge("the leader " + found.leader() + " has another log entry " + found.index()
                                + " than the one that was committed here, as if a majority had been restored from older copies");
                    }
                }, raft.getThreadContext());
            }
        });
    }

    void applied(long index, RaftLogEntry entry) {
        long term = entry.term();
        Boundary before = applied;
        applied = new Boundary(index, term);
        if (term != before.term()) {
            terms.add(before.index(), before.term());
            terms.add(index, term, entry instanceof InitializeEntry election ? Math.max(0, election.timestamp()) : 0);
            termsChanged.set(true);
        }
    }

    private CommittedTerms known() {
        Boundary last = applied;
        terms.add(last.index(), last.term());
        return terms;
    }

    /**
     * Compares this member's history with that of a leader that offers a snapshot, once in its term. Completes on the Raft
     * thread, when {@link #ignores} has the result.
     */
    public CompletableFuture<Void> compareWith(MemberId leader, long term) {
        ClusterCommunicationService service = messages;
        if (service == null || term <= comparedTerm || term < raft.getTerm()) {
            return CompletableFuture.completedFuture(null);
        }
        return service.send(TERMS, new byte[0], Function.identity(),
                CommittedTerms::decode, leader, INTERVAL.multipliedBy(2))
                .thenAcceptAsync(theirs -> judge(leader, term, theirs), raft.getThreadContext());
    }

    private void judge(MemberId leader, long term, CommittedTerms theirs) {
        if (term < raft.getTerm() || raft.isEnding()) {
            return;
        }
        comparedTerm = term;
        long index = known().contradictionBy(theirs);
        if (index > 0) {
            ignore(leader, term, index);
        } else {
            // This member will not see the entries that the snapshot covers, and may lead later.
            terms.addAll(theirs);
            termsChanged.set(true);
        }
    }

    private void ignore(MemberId leader, long term, long index) {
        raft.adoptTerm(term);
        raft.setLeader(null);
        contradiction = new Contradiction(leader, term, index);
        LOG.error("This member ignores the leader {}, whose log entry {} is not the one that was committed here",
                leader,
                index);
    }

    /** Returns whether the leader of this term has contradicted this member's history, and no later term has begun. */
    public boolean ignores(long term) {
        return contradiction != null && contradiction.term() == term && term == raft.getTerm();
    }

    /** Returns whether a request may be handled. If not, neither may any other of its term. */
    boolean admits(AppendRequest request) {
        if (request.term() >= raft.getTerm() && !ignores(request.term())) {
            long index = firstContradiction(request);
            if (index > 0) {
                ignore(request.leader(), request.term(), index);
            }
        }
        return !ignores(request.term());
    }

    private long firstContradiction(AppendRequest request) {
        Boundary known = applied.index() >= stored.index() ? applied : new Boundary(stored.index(), stored.term());
        Boundary snapshot = raft.snapshots().boundary();
        long index = request.prevLogIndex();
        // A leader sends term 0 for an entry that it has compacted.
        if (request.prevLogTerm() > 0 && (contradicts(index, request.prevLogTerm(), known)
                || contradicts(index, request.prevLogTerm(), snapshot))) {
            return index;
        }
        for (var entry : request.entries()) {
            index++;
            if (contradicts(index, entry.term(), known) || contradicts(index, entry.term(), snapshot)
                    || (index < known.index() && differsFromLog(index, entry.term()))) {
                return index;
            }
        }
        return 0;
    }

    /** Terms never decrease along a log. */
    private static boolean contradicts(long index, long term, Boundary committed) {
        return committed.index() > 0 && ((index <= committed.index() && term > committed.term())
                || (index >= committed.index() && term < committed.term()));
    }

    private boolean differsFromLog(long index, long term) {
        if (index < raft.memberLog().firstIndex() || index > raft.memberLog().lastIndex()) {
            return false;
        }
        raft.getLogReader().reset(index);
        return raft.getLogReader().next().entry().term() != term;
    }
}
