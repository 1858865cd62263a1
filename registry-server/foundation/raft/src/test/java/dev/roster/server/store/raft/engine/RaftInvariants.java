package dev.roster.server.store.raft.engine;

import dev.roster.server.store.raft.consensus.DurableRaftContext;
import dev.roster.server.store.raft.snapshot.SyncedSnapshotStore.Boundary;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.cluster.impl.RaftMemberContext;
import io.atomix.protocols.raft.storage.log.RaftLogReader;
import io.atomix.protocols.raft.storage.log.entry.CommandEntry;
import io.atomix.protocols.raft.storage.log.entry.ConfigurationEntry;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.protocols.raft.storage.log.entry.TimestampedEntry;
import io.atomix.protocols.raft.storage.system.Configuration;
import io.atomix.storage.journal.Indexed;
import io.atomix.storage.journal.JournalReader;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks the safety properties of Raft (figure 3 of its paper) on the members of a {@link SimulatedCluster}: one leader in a
 * term, log matching, and that a committed entry never changes. Also, each committed list of members differs from the one
 * before by one member, and a member's term, log and list agree with its snapshot.
 */
final class RaftInvariants {

    /** A member changes its list in a later task than its log, and its other threads go on meanwhile. */
    private static final int TASKS_TO_CHANGE_A_LIST = 200;

    private final Map<Long, String> leaders = new HashMap<>();
    private final Map<Position, Entry> appended = new HashMap<>();
    private final Map<Position, Long> termsBefore = new HashMap<>();
    private final Map<Long, Entry> committed = new HashMap<>();
    private final Set<String> removed = new HashSet<>();
    private Map<String, Boolean> members = new TreeMap<>(Map.of("m1", true, "m2", true, "m3", true));
    private long membersIndex;
    private final NavigableSet<Long> committedLists = new TreeSet<>(Set.of(0L));
    private final Map<Position, Map<String, Boolean>> uncommittedLists = new HashMap<>();

    private record Position(long index, long term) {}

    /** What tells entries apart. {@code members} says of each member whether it votes, and is empty for other entries. */
    private record Entry(long term, String type, long time, long session, long sequence, Map<String, Boolean> members) {

        static Entry of(RaftLogEntry entry) {
            Map<String, Boolean> members = new TreeMap<>();
            if (entry instanceof ConfigurationEntry list) {
                list.members().forEach(
                        member -> members.put(member.memberId().id(), member.getType() == RaftMember.Type.ACTIVE));
            }
            return new Entry(entry.term(), entry.getClass().getSimpleName(), ((TimestampedEntry) entry).timestamp(),
                    entry instanceof CommandEntry command ? command.session() : 0,
                    entry instanceof CommandEntry command ? command.sequenceNumber() : 0, members);
        }
    }

    /** Returns the check to run after each task of a member. */
    Runnable observe(String name, DurableRaftContext raft) {
        return new Observer(name, raft);
    }

    /** Returns the voters and learners by the last committed list. */
    List<String> members() {
        return members.keySet().stream().filter(SimulatedCluster.NAMES::contains).toList();
    }

    /** Returns the last committed list, with the read replicas. */
    List<String> listed() {
        return List.copyOf(members.keySet());
    }

    List<String> voters() {
        return members.keySet().stream().filter(members::get).toList();
    }

    /** Tells whether these members are a majority of the committed list, and of each later one that may be in use. */
    boolean areAMajority(Collection<String> names) {
        return Stream.concat(Stream.of(members), uncommittedLists.values().stream()).allMatch(list -> {
            List<String> voters = list.keySet().stream().filter(list::get).toList();
            return voters.stream().filter(names::contains).count() * 2 > voters.size();
        });
    }

    /** Tells whether a removal of this member has ever been committed. */
    boolean wasRemoved(String name) {
        return removed.contains(name);
    }

    private static <K, V> void agree(Map<K, V> known, K key, V value, String property, String member) {
        V other = known.putIfAbsent(key, value);
        if (other != null && !other.equals(value)) {
            throw new AssertionError(
                    "%s is violated at %s: %s has %s, but it was %s".formatted(property, key, member, value, other));
        }
    }

    private void commitMembers(long index, Map<String, Boolean> next) {
        Set<String> changed = new TreeSet<>(members.keySet());
        changed.addAll(next.keySet());
        changed.removeIf(name -> members.containsKey(name) && members.get(name).equals(next.get(name)));
        if (changed.size() != 1) {
            throw new AssertionError("entry " + index + " changes the members from " + members + " to " + next);
        }
        changed.stream().filter(name -> !next.containsKey(name)).forEach(removed::add);
        members = next;
        membersIndex = index;
        committedLists.add(index);
        uncommittedLists.keySet().removeIf(position -> position.index() <= index);
    }

    private final class Observer implements Runnable {

        private final String name;
        private final DurableRaftContext raft;
        private final RaftLogReader reader;
        private final NavigableMap<Long, Entry> log = new TreeMap<>();
        private Indexed<RaftLogEntry> last;
        private long commitIndex;
        private Boundary snapshot = Boundary.NONE;

        /** Tasks since the list of members has been wrong. */
        private int wrongList;

        Observer(String name, DurableRaftContext raft) {
            this.name = name;
            this.raft = raft;
            this.reader = raft.memberLog().openReader(1, JournalReader.Mode.ALL);
            run();
        }

        @Override
        public void run() {
            if (SimulatedCluster.REPLICAS.contains(name)
                    && (raft.getRole().active() || raft.hasVoted() || members.getOrDefault(name, false))) {
                throw new AssertionError("the read replica " + name + " takes part in elections");
            }
            if (raft.getRole() == RaftServer.Role.LEADER) {
                agree(leaders, raft.getTerm(), name, "one leader in a term", name);
                for (RaftMemberContext member : raft.getCluster().getRemoteMemberStates()) {
                    if (!member.canInstall() && raft.memberLog().firstIndex() == 1) {
                        throw new AssertionError(name + " sends a snapshot although it has the whole log");
                    }
                }
            }
            if (raft.getLogWriter().getLastEntry() != last) {
                last = raft.getLogWriter().getLastEntry();
                checkNewEntries();
                checkListOfLastEntry();
            }
            if (raft.getCommitIndex() > commitIndex) {
                log.subMap(commitIndex, false, raft.getCommitIndex(), true).forEach(this::checkCommitted);
                commitIndex = raft.getCommitIndex();
            }
            if (!raft.snapshots().boundary().equals(snapshot)) {
                snapshot = raft.snapshots().boundary();
                log.headMap(snapshot.index(), true).forEach(this::checkCommitted);
            }
            if (raft.getTerm() < (last == null ? snapshot.term() : last.entry().term())) {
                throw new AssertionError(name + " is in term " + raft.getTerm() + ", before that of its last entry");
            }
            checkList(raft.getCluster().getConfiguration());
        }

        /** A follower uses a list from the task that appends it: the next one may start an election. */
        private void checkListOfLastEntry() {
            Configuration list = raft.getCluster().getConfiguration();
            if (raft.getRole() == RaftServer.Role.FOLLOWER && !log.isEmpty()
                    && !log.lastEntry().getValue().members().isEmpty() && list.index() < log.lastKey()) {
                throw new AssertionError(name + " does not use the list of its last entry, " + log.lastKey());
            }
        }

        /** The list is not older than the member's state, and is committed or in its log. Only a learner may know more. */
        private void checkList(Configuration list) {
            if (list == null) {
                return;
            }
            String defect = null;
            if (list.index() < committedLists.floor(Math.max(commitIndex, snapshot.index()))) {
                defect = "is older than its state";
            } else if (!committedLists.contains(list.index())
                    && (!log.containsKey(list.index()) || log.get(list.index()).members().isEmpty())
                    && (list.index() <= commitIndex || raft.configuration().isVoter(raft.localMemberId()))) {
                defect = "is neither committed nor in its log";
            }
            wrongList = defect == null ? 0 : wrongList + 1;
            if (wrongList > TASKS_TO_CHANGE_A_LIST) {
                throw new AssertionError(name + " uses the list of entry " + list.index() + ", which " + defect);
            }
        }

        private void checkNewEntries() {
            long first = raft.memberLog().firstIndex();
            long end = raft.memberLog().lastIndex();
            log.headMap(first).clear();
            log.tailMap(end, false).forEach((index, dropped) -> {
                if (dropped.equals(committed.get(index)) && dropped.term() == raft.getTerm()) {
                    throw new AssertionError(name + " has dropped entry " + index + ", which is committed");
                }
            });
            log.tailMap(end, false).clear();
            while (!log.isEmpty() && log.lastEntry().getValue().term() != read(log.lastKey()).term()) {
                log.pollLastEntry();
            }
            for (long index = log.isEmpty() ? first : log.lastKey() + 1; index <= end; index++) {
                Entry entry = Entry.of(read(index));
                Position position = new Position(index, entry.term());
                agree(appended, position, entry, "log matching", name);
                if (index > first) {
                    agree(termsBefore, position, log.get(index - 1).term(), "log matching (the term before)", name);
                }
                log.put(index, entry);
                if (!entry.members().isEmpty() && index > membersIndex) {
                    uncommittedLists.put(position, entry.members());
                }
                if (index <= commitIndex) {
                    checkCommitted(index, entry);
                }
            }
        }

        private RaftLogEntry read(long index) {
            if (reader.getNextIndex() != index) {
                reader.reset(index);
            }
            return reader.next().entry();
        }

        private void checkCommitted(long index, Entry entry) {
            agree(committed, index, entry, "a committed entry never changes", name);
            if (!entry.members().isEmpty() && index > membersIndex) {
                commitMembers(index, entry.members());
            }
        }
    }
}
