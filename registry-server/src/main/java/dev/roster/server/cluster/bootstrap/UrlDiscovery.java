package dev.roster.server.cluster.bootstrap;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.cluster.bootstrap.DiscoveryKeys.Entry;
import dev.roster.server.platform.Pause;
import dev.roster.server.settings.DiscoveryProperties;
import dev.roster.server.settings.MemberSource;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.store.raft.MemberAddress;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the members with etcd v2's discovery protocol. The key {@code _config/size} below the URL holds the cluster
 * size. Each member creates a key with its name, and the first ones created form the cluster. Keys are only added, so
 * all members agree even when reading a lagging replica, and every step can be repeated after a lost response or a
 * restart.
 */
public final class UrlDiscovery {
    private static final Logger log = LoggerFactory.getLogger(UrlDiscovery.class);
    private static final String SIZE = "_config/size";

    private final DiscoveryProperties settings;
    private final Function<String, SSLContext> bundles;
    private final LongSupplier nanoTime;
    private final Pause pause;

    /**
     * Creates the discovery; nothing is read or opened until members are looked up.
     *
     * @param bundles returns the SSL context of a named SSL bundle
     */
    public UrlDiscovery(DiscoveryProperties settings, Function<String, SSLContext> bundles, LongSupplier nanoTime,
            Pause pause) {
        this.settings = settings;
        this.bundles = bundles;
        this.nanoTime = nanoTime;
        this.pause = pause;
    }

    /**
     * Registers this member, and waits for the others.
     *
     * @return all members, ordered by name
     * @throws StartRefusedException if this member is not among them, or they have not registered in time
     */
    List<MemberAddress> await(MemberSource.Url source, RosterProperties.Cluster cluster) {
        if (source.hadCredentials()) {
            throw new StartRefusedException(
                    "The discovery URL in roster.cluster.members-from has credentials in it, where others can see them.",
                    "Give them in roster.cluster.discovery.user and password-file, or in token-file.");
        }
        URI url = source.uri();
        MemberAddress self = self(cluster);
        try (DiscoveryCalls calls = new DiscoveryCalls(url, settings, bundles)) {
            DiscoveryKeys keys = RosterDiscoveryKeys.at(url, calls).orElseGet(() -> new EtcdDiscoveryKeys(url, calls));
            return await(new Round(url, keys, self, cluster.expectedMembers()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartRefusedException("This member was stopped while it waited for the others at " + url + ".",
                    "Start it again: it keeps its place.");
        }
    }

    private List<MemberAddress> await(Round round) throws InterruptedException {
        long start = nanoTime.getAsLong();
        String said = "";
        while (true) {
            String missing;
            try {
                return round.members();
            } catch (IOException | NotYet e) {
                missing = String.valueOf(e.getMessage());
            }
            if (Duration.ofNanos(nanoTime.getAsLong() - start).compareTo(settings.timeout()) >= 0) {
                throw new StartRefusedException("The members could not be found at " + round.url()
                        + " (roster.cluster.members-from) within roster.cluster.discovery.timeout: " + missing + ".",
                        "Start the others with the same URL, and this one again: if it has registered, it keeps its place.");
            }
            if (!missing.equals(said)) {
                log.info("Waiting for the members at {}: {}", round.url(), missing);
                said = missing;
            }
            pause.sleep(MemberDiscovery.PAUSE);
        }
    }

    private MemberAddress self(RosterProperties.Cluster cluster) {
        String address = settings.advertisedAddress();
        if (address == null && !cluster.bindAddress().isAnyLocalAddress()) {
            address = new MemberAddress(cluster.member(), cluster.bindAddress().getHostAddress(), cluster.port())
                    .address();
        }
        String cure = "Set roster.cluster.discovery.advertised-address to where the other members reach this one, such as"
                + " 10.0.0.1 or a.example.org:7401.";
        if (address == null) {
            throw new StartRefusedException("This member listens on all addresses of its machine"
                    + " (roster.cluster.bind-address), and does not know which of them to register.", cure);
        }
        try {
            return MemberAddress.valueOf(
                    cluster.member() + "=" + address + (address.matches(".*:[0-9]+") ? "" : ":" + cluster.port()));
        } catch (IllegalArgumentException e) {
            throw new StartRefusedException("This member can't register as '" + address
                    + "', expected host or host:port, with an IPv6 address in brackets.", cure);
        }
    }

    /** The keys do not describe a complete cluster yet. */
    private static final class NotYet extends Exception {
        private static final long serialVersionUID = 1L;

        NotYet(String message) {
            super(message);
        }
    }

    /** One poll of the keys, which also creates those that this member has to add. */
    private record Round(URI url, DiscoveryKeys keys, MemberAddress self, @Nullable Integer expected) {

        List<MemberAddress> members() throws IOException, InterruptedException, NotYet {
            int size = size();
            List<MemberAddress> first = first(size);
            if (first.size() < size && !first.contains(self)) {
                keys.create(self.id(), self.toString());
                first = first(size);
            }
            if (first.size() < size) {
                throw new NotYet(first.size() + " of " + size + " have registered: " + first);
            }
            if (!first.contains(self)) {
                throw new StartRefusedException(
                        "The cluster at " + url + " is complete without " + self.id() + ": its " + size
                                + " members are "
                                + first + ".",
                        "To join it, run 'bin/roster members add " + self.id() + "' there, and start this member with"
                                + " roster.cluster.members="
                                + first.stream().map(MemberAddress::toString).collect(Collectors.joining(",")) + ","
                                + self
                                + " in place of roster.cluster.members-from (docs/operating/cluster.md). For a new"
                                + " cluster, use a new URL.");
            }
            return first;
        }

        private int size() throws IOException, InterruptedException, NotYet {
            Optional<String> found = keys.find(SIZE);
            if (found.isEmpty() && expected != null && expected <= MemberDiscovery.MAX_MEMBERS) {
                keys.create(SIZE, expected.toString());
                found = keys.find(SIZE);
            }
            String text = found.orElseThrow(() -> new NotYet("there is no key " + SIZE
                    + "; create it, or set roster.cluster.expected-members to at most " + MemberDiscovery.MAX_MEMBERS))
                    .strip();
            int size = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
            if (size < 2 || size > MemberDiscovery.MAX_MEMBERS) {
                throw new StartRefusedException("The key " + url + "/" + SIZE + " is not a number from 2 to "
                        + MemberDiscovery.MAX_MEMBERS + ".", "Set it to the number of members, such as 3.");
            }
            if (expected != null && expected != size) {
                throw new StartRefusedException(
                        "The key " + url + "/" + SIZE + " is " + size + ", but roster.cluster.expected-members is "
                                + expected + ".",
                        "Set the property to " + size + ", or use a new URL on all members.");
            }
            return size;
        }

        /** Returns those that have registered first, by name. */
        private List<MemberAddress> first(int size) throws IOException, InterruptedException {
            return keys.list().stream().filter(entry -> !entry.name().startsWith("_") && !entry.name().contains("/"))
                    .sorted(Comparator.comparingLong(Entry::created).thenComparing(Entry::name)).limit(size)
                    .map(this::member).sorted(Comparator.comparing(MemberAddress::id)).toList();
        }

        private MemberAddress member(Entry entry) {
            MemberAddress member;
            try {
                member = MemberAddress.valueOf(entry.value());
            } catch (IllegalArgumentException e) {
                throw foreign();
            }
            if (!member.id().equals(entry.name())) {
                throw foreign();
            }
            if (member.id().equals(self.id()) && !member.equals(self)) {
                throw new StartRefusedException(
                        "This member is " + self + ", but " + member + " has registered at " + url + ".",
                        "Give every member a name of its own in roster.cluster.member. If it is this one that has moved,"
                                + " use a new URL on all members, or roster.cluster.members once the cluster has begun.");
            }
            return member;
        }

        private StartRefusedException foreign() {
            return new StartRefusedException("There are keys at " + url + " that no Roster member created.",
                    "Use a URL that nothing else uses, on all members.");
        }
    }
}
