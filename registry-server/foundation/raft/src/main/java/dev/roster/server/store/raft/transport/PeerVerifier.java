package dev.roster.server.store.raft.transport;

import dev.roster.server.store.raft.MemberAddress;
import io.atomix.cluster.Member;
import io.atomix.utils.net.Address;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the process that answers at an address is the member that is expected there. TLS can't: members may
 * share a certificate, and a stale name may lead to an IP address that another pod has taken over. Thread-safe.
 */
public final class PeerVerifier {

    /** Twice as long as Kubernetes' DNS caches a name by default. */
    static final Duration STALE_NAME = Duration.ofMinutes(1);

    private final MemberAddress self;
    private final LongSupplier nanoTime;
    private final Map<Address, Alias> aliases = new ConcurrentHashMap<>();
    private final List<MemberAddress> configured;
    private volatile Supplier<? extends Collection<Member>> known = List::of;
    private volatile Supplier<@Nullable UUID> cluster = () -> null;

    /** A member that has been answering under another name than its own. */
    private record Alias(MemberAddress member, long since) {}

    public PeerVerifier(MemberAddress self, List<MemberAddress> configured) {
        this(self, configured, System::nanoTime);
    }

    PeerVerifier(MemberAddress self, List<MemberAddress> configured, LongSupplier nanoTime) {
        this.self = self;
        this.configured = configured;
        this.nanoTime = nanoTime;
    }

    /** Sets the source of the addresses that members advertise, which take precedence over the configured ones. */
    public void useMembers(Supplier<? extends Collection<Member>> members) {
        known = members;
    }

    /** Sets the source of this member's cluster id. */
    void useCluster(Supplier<@Nullable UUID> id) {
        cluster = id;
    }

    MemberIdentity identity() {
        return new MemberIdentity(self, cluster.get());
    }

    /** Returns the ids of the members whose messages are sent to an address. */
    private Set<String> expectedAt(Address address) {
        Set<String> advertising = known.get().stream().filter(member -> member.address().equals(address))
                .map(member -> member.id().id()).collect(Collectors.toSet());
        return advertising.isEmpty()
                ? configured.stream().filter(member -> isAt(member, address)).map(MemberAddress::id)
                        .collect(Collectors.toSet())
                : advertising;
    }

    /** Tells whether a message is meant for another member that had the address which this one has now. */
    @SuppressWarnings("ReferenceEquality") // the two addresses are equal: only the instance tells whose it is
    boolean isFormerOwner(Address address) {
        return isAt(self, address) && known.get().stream()
                .anyMatch(member -> member.address() == address && !member.id().id().equals(self.id()));
    }

    /** Returns why a connection to an address must not be used, or nothing if it may. */
    Optional<String> mismatch(Address dialed, MemberIdentity peer) {
        MemberAddress member = peer.member();
        if (member.equals(self)) {
            return Optional.of("it leads to this member itself");
        }
        Set<String> expected = expectedAt(dialed);
        if (!expected.stream().allMatch(member.id()::equals)) {
            return Optional.of(member + " answers there, expected " + String.join(", ", expected));
        }
        if (isAt(member, dialed)) {
            // Even with data of another cluster: ClusterScope keeps Raft apart, and OutsiderWatch has to find out.
            aliases.remove(dialed);
            return Optional.empty();
        }
        UUID ours = cluster.get();
        if (ours != null && peer.cluster() != null) {
            return ours.equals(peer.cluster())
                    ? Optional.empty()
                    : Optional.of(member + " of another cluster, " + peer.cluster() + ", answers there");
        }
        // Without both ids, only the name tells a pod from its namesake in another cluster.
        return NameLookup.isLiteral(dialed.host()) || NameLookup.isLiteral(member.host()) || isAlias(dialed, member)
                ? Optional.empty()
                : Optional.of(member + " answers there, which may be of another cluster. It is accepted after "
                        + STALE_NAME.toSeconds() + " s, or at once with that address in roster.cluster.members");
    }

    /** Tells whether one name is short for the other, or has led to the member for longer than a stale name would. */
    private boolean isAlias(Address dialed, MemberAddress member) {
        String one = dialed.host().toLowerCase(Locale.ROOT) + ".";
        String other = member.host().toLowerCase(Locale.ROOT) + ".";
        long now = nanoTime.getAsLong();
        Alias alias = aliases.merge(dialed, new Alias(member, now),
                (seen, fresh) -> seen.member().equals(member) ? seen : fresh);
        return one.startsWith(other) || other.startsWith(one) || now - alias.since() >= STALE_NAME.toNanos();
    }

    private static boolean isAt(MemberAddress member, Address address) {
        return member.port() == address.port() && member.host().equalsIgnoreCase(address.host());
    }
}
