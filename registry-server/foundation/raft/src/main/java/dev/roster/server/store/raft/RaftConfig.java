package dev.roster.server.store.raft;

import dev.roster.server.store.StoreException.InvalidCommandException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The Raft settings of a member.
 *
 * @param member id of this member, one of {@code members}
 * @param members the members that the cluster starts with, at least one; identical on all of them
 * @param bindAddress address of the interface on which the others reach this member
 * @param directory where log, snapshots and votes are kept; used by one process at a time
 * @param electionTimeout how long a follower waits for its leader before it stands for election; it waits up to twice
 *     as long, at random
 * @param heartbeatInterval how often an idle leader sends heartbeats; well below the election timeout
 * @param commandTimeout how long a command may wait for its outcome before the caller is told that it is unknown
 * @param tls mutual TLS between members; null only on loopback
 * @param version the versions that it reports
 * @param joinsByItself whether it joins a cluster automatically, instead of waiting for an admin
 * @param replica whether it is a read replica; {@code members} then has itself and at least one voter
 */
public record RaftConfig(String member, List<MemberAddress> members, String bindAddress, Path directory,
        Duration electionTimeout, Duration heartbeatInterval, Duration commandTimeout, @Nullable MemberTls tls,
        MemberVersion version, boolean joinsByItself, boolean replica) {

    /** Fits members in one data center: elections take a second or two and survive a pause of the JVM. */
    public static final Duration DEFAULT_ELECTION_TIMEOUT = Duration.ofSeconds(1);

    /** Four heartbeats may be lost before an election. */
    public static final Duration DEFAULT_HEARTBEAT_INTERVAL = Duration.ofMillis(200);

    /** Longer than two elections in a row. */
    public static final Duration DEFAULT_COMMAND_TIMEOUT = Duration.ofSeconds(8);

    public RaftConfig {
        members = List.copyOf(members);
        if (members.stream().map(MemberAddress::id).distinct().count() != members.size()) {
            throw new InvalidCommandException("members", members, "a different id for each member");
        }
        if (members.stream().noneMatch(m -> m.id().equals(member))) {
            throw new InvalidCommandException("member", member,
                    "one of " + members.stream().map(MemberAddress::id).toList());
        }
    }

    /** Makes the configuration of a member that an admin adds. */
    public RaftConfig(String member, List<MemberAddress> members, String bindAddress, Path directory,
            Duration electionTimeout, Duration heartbeatInterval, Duration commandTimeout, @Nullable MemberTls tls,
            MemberVersion version) {
        this(member, members, bindAddress, directory, electionTimeout, heartbeatInterval, commandTimeout, tls, version,
                false, false);
    }

    /** Creates a configuration without a program version. */
    public RaftConfig(String member, List<MemberAddress> members, String bindAddress, Path directory,
            Duration electionTimeout, Duration heartbeatInterval, Duration commandTimeout, @Nullable MemberTls tls) {
        this(member, members, bindAddress, directory, electionTimeout, heartbeatInterval, commandTimeout, tls,
                MemberVersion.UNNAMED);
    }

    /** Returns the configuration of a member with the default times and no TLS. */
    public static RaftConfig of(String member, List<MemberAddress> members, String bindAddress, Path directory) {
        return new RaftConfig(member, members, bindAddress, directory, DEFAULT_ELECTION_TIMEOUT,
                DEFAULT_HEARTBEAT_INTERVAL, DEFAULT_COMMAND_TIMEOUT, null);
    }

    /** Returns the same settings for a read replica. */
    public RaftConfig asReplica() {
        return new RaftConfig(member, members, bindAddress, directory, electionTimeout, heartbeatInterval,
                commandTimeout, tls, version, false, true);
    }

    /** Returns this member's own address. */
    public MemberAddress self() {
        return members.stream().filter(m -> m.id().equals(member)).findFirst().orElseThrow();
    }

    /** Returns whether this member is permanently the only one; with auto-join, others may join at any time. */
    public boolean isStandalone() {
        return members.size() == 1 && !joinsByItself;
    }
}
