package dev.roster.server.store.raft.consensus;

import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.cluster.impl.RaftClusterContext;
import io.atomix.protocols.raft.protocol.ConfigureRequest;
import io.atomix.protocols.raft.storage.log.entry.ConfigurationEntry;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.protocols.raft.storage.system.Configuration;
import io.atomix.storage.journal.Indexed;
import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;

/**
 * Keeps Atomix's member list equal to the latest one in the {@link ConfigurationLedger}: the last list in this member's
 * log, or a later one that the leader has sent. Atomix 3.1.12 never rolls back to an earlier list.
 *
 * <p>Used by the Raft thread only.
 */
public final class ActiveConfiguration {

    /** The type of a read replica. Atomix's name misleads: this is its one type without a vote that learners do not use. */
    public static final RaftMember.Type REPLICA = RaftMember.Type.PROMOTABLE;

    private static final Field CONFIGURATION = configurationField();

    private final DurableRaftContext raft;
    private final ConfigurationLedger ledger;
    private long termOfLastListReceived;
    private boolean listAppended;

    ActiveConfiguration(DurableRaftContext raft, ConfigurationLedger ledger) {
        this.raft = raft;
        this.ledger = ledger;
    }

    /** Returns a member's type in a list, or null if it is not listed. */
    public static RaftMember.@Nullable Type typeOf(MemberId member, Iterable<RaftMember> list) {
        for (RaftMember listed : list) {
            if (listed.memberId().equals(member)) {
                return listed.getType();
            }
        }
        return null;
    }

    /** Returns whether a member is a voter in the active list. */
    public boolean isVoter(MemberId member) {
        Configuration list = raft.getCluster().getConfiguration();
        return list != null && typeOf(member, list.members()) == RaftMember.Type.ACTIVE;
    }

    /**
     * Returns the list that a leader sends to a member apart from the log. That is the last committed one: the member cannot
     * find out that an uncommitted list was dropped unless it has the entry, nor which list it would have to return to. Only a
     * learner that is being added gets the uncommitted list, which has the same voters.
     */
    Configuration listFor(MemberId member) {
        Configuration list = raft.getCluster().getConfiguration();
        if (list.index() <= Math.max(raft.getCommitIndex(), raft.snapshots().boundary().index())) {
            return list;
        }
        // A list is appended only after the one before it is committed.
        return ledger.before(list.index()).filter(before -> typeOf(member, before.members()) != null).orElse(list);
    }

    /** Notes a list that the leader has sent. Durable when it returns. */
    void received(ConfigureRequest request) {
        // Later lists that are not in this member's log come from earlier leaders. If they hold, they will arrive again.
        ledger.outdatedFrom(Math.max(request.index(), raft.getLogWriter().getLastIndex()) + 1, request.term());
        keepInitialList();
        ledger.confirm(new Configuration(request.index(), request.term(), request.timestamp(), request.members()));
        termOfLastListReceived = request.term();
        useLatest();
    }

    /** Notes an entry that was appended to the log. */
    void appended(Indexed<RaftLogEntry> entry) {
        boolean rolledBack = ledger.outdatedFrom(entry.index(), entry.entry().term());
        rolledBack |= ledger.contradictedBy(entry);
        if (rolledBack) {
            useLatest();
        }
        if (entry.entry() instanceof ConfigurationEntry list) {
            // Or a power failure could leave a list without its entry. The reverse is repaired at the start.
            raft.logGuard().sync();
            keepInitialList();
            ledger.record(entry.index(), list.term(), list.timestamp(), list.members());
            if (raft.getRole() == RaftServer.Role.LEADER) {
                // A leader sets its list in the next task, even if it has been deposed and the entry cut off by then:
                // this comes after that.
                raft.getThreadContext().execute(() -> raft.getThreadContext().execute(this::useLatest));
            } else {
                // Not within the append, since the role may change. The task covers an append by a deposed leader.
                listAppended = true;
                raft.getThreadContext().execute(this::useAppendedList);
            }
        }
    }

    /** Call in the task that has appended a leader's entries. A later one could queue behind an election timeout. */
    void useAppendedList() {
        if (listAppended) {
            listAppended = false;
            useLatest();
        }
    }

    /**
     * Drops the lists whose entries were truncated, except one sent by the current leader. Until that leader has sent a
     * list, the lists covered by a snapshot stay, since nothing would replace them.
     */
    void cutAfter(long index) {
        long kept = termOfLastListReceived == raft.getTerm()
                ? index
                : Math.max(index, raft.snapshots().boundary().index());
        if (ledger.outdatedFrom(kept + 1, raft.getTerm())) {
            useLatest();
        }
    }

    private void keepInitialList() {
        Configuration present = raft.getCluster().getConfiguration();
        if (present != null) {
            ledger.beginWith(present);
        }
    }

    private void useLatest() {
        raft.remember(this::switchToLatest);
    }

    private void switchToLatest() {
        Configuration present = raft.getCluster().getConfiguration();
        Configuration latest = ledger.latest().orElseGet(raft.getMetaStore()::loadConfiguration);
        if (latest == null || (present != null && ConfigurationLedger.isSame(present, latest))) {
            return;
        }
        if (present != null && present.index() >= latest.index()) {
            try {
                CONFIGURATION.set(raft.getCluster(), null);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException("made accessible below", e);
            }
            // Atomix loads its file again in each term, and would find the dropped list there.
            raft.getMetaStore().storeConfiguration(latest);
        }
        raft.getCluster().configure(latest);
    }

    private static Field configurationField() {
        try {
            Field field = RaftClusterContext.class.getDeclaredField("configuration");
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException("this is not Atomix 3.1.12", e);
        }
    }
}
