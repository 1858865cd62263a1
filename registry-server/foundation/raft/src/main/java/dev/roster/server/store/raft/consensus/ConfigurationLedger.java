package dev.roster.server.store.raft.consensus;

import dev.roster.server.store.raft.MemberStartException;
import dev.roster.server.store.raft.disk.MemberDirectory;
import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.cluster.impl.DefaultRaftMember;
import io.atomix.protocols.raft.storage.log.entry.ConfigurationEntry;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.protocols.raft.storage.system.Configuration;
import io.atomix.storage.journal.Indexed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The most recent member lists that this member has received, synced before it acknowledges them.
 *
 * <p>A member uses the last list in its log, committed or not (Raft dissertation §4.1). Atomix 3.1.12 persists a list
 * only on commit, so a restarted member uses an older one and may count a false majority; its file is neither synced
 * nor checksummed. Atomix also never rolls back to the previous list when the newer one is truncated from the log, or
 * when a leader sent the list but not yet its entry, and the next leader has another entry at that index.
 *
 * <p>The file is text: a CRC-32C of what follows, then a line for each list, {@code index term time id=TYPE …}. Used by
 * the Raft thread, except for {@link #open}.
 */
public final class ConfigurationLedger {

    /** Enough for lists that may still be truncated: a change starts only after the previous one is committed. */
    private static final int KEPT = 8;

    private final Path file;
    private final List<Configuration> lists;

    private ConfigurationLedger(Path file, List<Configuration> lists) {
        this.file = file;
        this.lists = lists;
    }

    /**
     * Opens the file, which does not exist until the initial membership changes.
     *
     * @throws MemberStartException if it is damaged
     */
    public static ConfigurationLedger open(Path file) {
        if (!Files.exists(file)) {
            return new ConfigurationLedger(file, new ArrayList<>());
        }
        try {
            String content = Files.readString(file);
            int end = content.indexOf('\n');
            String body = content.substring(end + 1);
            if (end < 0 || !content.substring(0, end).equals(checksum(body))) {
                throw damaged(file, "its checksum does not match", null);
            }
            return new ConfigurationLedger(file,
                    new ArrayList<>(body.lines().map(ConfigurationLedger::parse).toList()));
        } catch (IOException | IllegalArgumentException e) {
            throw damaged(file, e.toString(), e);
        }
    }

    private static MemberStartException damaged(Path file, String why, @Nullable Throwable cause) {
        return new MemberStartException("The list of members in " + file + " is damaged: " + why + ".",
                MemberStartException.TAKE_STATE_ANEW, cause);
    }

    /** Returns the list to use; empty if the initial membership has never changed. */
    public Optional<Configuration> latest() {
        return lists.isEmpty() ? Optional.empty() : Optional.of(lists.getLast());
    }

    /** Records the initial list, which is restored if the first change is rolled back. */
    void beginWith(Configuration list) {
        if (lists.isEmpty()) {
            lists.add(new Configuration(list.index(), list.term(), list.time(), copy(list.members())));
        }
    }

    /** Returns the last list before an index. */
    Optional<Configuration> before(long index) {
        return lists.reversed().stream().filter(list -> list.index() < index).findFirst();
    }

    /** Records a list from the log, unless one with its index is known. Durable when it returns. */
    void record(long index, long term, long time, Collection<RaftMember> members) {
        if (index > 0 && lists.stream().noneMatch(list -> list.index() == index)) {
            insert(new Configuration(index, term, time, copy(members)));
        }
    }

    /**
     * Records the list in the last entry of the log, if a crash came between the two writes.
     *
     * @param initial the list in Atomix's own file. A crash may leave that half-written once this ledger has a list
     */
    void completeFrom(Indexed<RaftLogEntry> last, Supplier<@Nullable Configuration> initial) {
        outdatedFrom(last.index(), last.entry().term());
        if (last.entry() instanceof ConfigurationEntry list) {
            if (lists.isEmpty()) {
                Optional.ofNullable(initial.get()).filter(before -> before.index() < last.index())
                        .ifPresent(this::beginWith);
            }
            record(last.index(), list.term(), list.timestamp(), list.members());
        }
    }

    /** Durably records a list sent by a leader, with that leader's term, replacing any list with the same index. */
    void confirm(Configuration sent) {
        Configuration latest = lists.isEmpty() ? sent : lists.getLast();
        // The initial list needs no file as long as all members agree on it, and it is never truncated.
        if (sent.index() == 0 && (latest.index() > 0 || isSame(latest, sent))) {
            return;
        }
        if (lists.stream().noneMatch(list -> isSame(list, sent) && list.term() == sent.term())) {
            lists.removeIf(list -> list.index() == sent.index());
            insert(new Configuration(sent.index(), sent.term(), sent.time(), copy(sent.members())));
        }
    }

    private void insert(Configuration list) {
        lists.add(list);
        lists.sort(Comparator.comparingLong(Configuration::index));
        if (lists.size() > KEPT) {
            lists.removeFirst();
        }
        write();
    }

    /** Tells whether two lists have the same index and members. */
    static boolean isSame(Configuration one, Configuration other) {
        return one.index() == other.index() && typesOf(one).equals(typesOf(other));
    }

    private static Map<MemberId, RaftMember.Type> typesOf(Configuration list) {
        return list.members().stream().collect(Collectors.toMap(RaftMember::memberId, RaftMember::getType));
    }

    /** Drops the lists whose entries were truncated from the log; returns whether there were any. */
    boolean cutAfter(long index) {
        return forget(list -> list.index() > index);
    }

    /**
     * Drops the lists that can't be in a leader's log because that log has a later term from an index on; returns
     * whether there were any.
     *
     * @param index of the first entry that is known to be of this term or a later one
     */
    boolean outdatedFrom(long index, long term) {
        return forget(list -> list.index() >= index && list.term() < term);
    }

    /** Drops a list, and all later ones, if the log has another entry at its index; returns whether it did. */
    boolean contradictedBy(Indexed<RaftLogEntry> entry) {
        boolean contradicted = lists.stream().filter(list -> list.index() == entry.index())
                .anyMatch(
                        list -> !(entry.entry() instanceof ConfigurationEntry told && told.timestamp() == list.time()));
        return contradicted && cutAfter(entry.index() - 1);
    }

    private boolean forget(Predicate<Configuration> gone) {
        if (!lists.removeIf(gone)) {
            return false;
        }
        write();
        return true;
    }

    /** Atomix changes its members in place. */
    private static Collection<RaftMember> copy(Collection<RaftMember> members) {
        List<RaftMember> copies = new ArrayList<>();
        for (RaftMember member : members) {
            copies.add(new DefaultRaftMember(member.memberId(), member.getType(), member.getLastUpdated()));
        }
        copies.sort(Comparator.comparing(member -> member.memberId().id()));
        return copies;
    }

    private void write() {
        StringBuilder body = new StringBuilder();
        for (Configuration list : lists) {
            body.append(list.index()).append(' ').append(list.term()).append(' ').append(list.time());
            list.members().forEach(
                    member -> body.append(' ').append(member.memberId().id()).append('=').append(member.getType()));
            body.append('\n');
        }
        MemberDirectory.writeSynced(file,
                (checksum(body.toString()) + "\n" + body).getBytes(StandardCharsets.UTF_8));
    }

    private static Configuration parse(String line) {
        String[] words = line.split(" ", -1);
        if (words.length < 4) {
            throw new IllegalArgumentException("the line '" + line + "' is too short");
        }
        long time = Long.parseLong(words[2]);
        List<RaftMember> members = new ArrayList<>();
        for (int i = 3; i < words.length; i++) {
            int equals = words[i].indexOf('=');
            members.add(new DefaultRaftMember(MemberId.from(words[i].substring(0, Math.max(0, equals))),
                    RaftMember.Type.valueOf(words[i].substring(equals + 1)), Instant.ofEpochMilli(time)));
        }
        return new Configuration(Long.parseLong(words[0]), Long.parseLong(words[1]), time, members);
    }

    private static String checksum(String body) {
        CRC32C crc = new CRC32C();
        crc.update(body.getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(crc.getValue());
    }
}
