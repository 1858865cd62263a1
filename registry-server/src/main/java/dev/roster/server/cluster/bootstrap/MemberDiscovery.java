package dev.roster.server.cluster.bootstrap;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.platform.Pause;
import dev.roster.server.settings.MemberSource;
import dev.roster.server.store.raft.MemberAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a cluster's members in DNS. Each SRV record is a member: target and port are its peer address, and the target's
 * first label is its name. During setup the records may appear one by one, so this waits until they include this
 * member, match the expected count, and are the same in two consecutive lookups.
 */
final class MemberDiscovery {
    private static final Logger log = LoggerFactory.getLogger(MemberDiscovery.class);

    /** Between look-ups. */
    static final Duration PAUSE = Duration.ofSeconds(1);

    /** Startup fails after this time; the process supervisor will retry. */
    static final Duration LIMIT = Duration.ofSeconds(60);

    /** A sanity limit: a longer list is not that of a cluster. */
    static final int MAX_MEMBERS = 99;

    private final SrvLookup dns;
    private final LongSupplier nanoTime;
    private final Pause pause;

    /** The records do not describe a complete cluster, at least not yet. */
    private static final class NotThere extends Exception {
        private static final long serialVersionUID = 1L;

        NotThere(String message) {
            super(message);
        }
    }

    MemberDiscovery(SrvLookup dns, LongSupplier nanoTime, Pause pause) {
        this.dns = dns;
        this.nanoTime = nanoTime;
        this.pause = pause;
    }

    /**
     * Waits for the members, at most {@link #LIMIT} and the time of one look-up.
     *
     * @param self name of this member
     * @param expected number of members, if it is known
     * @return all members, ordered by name
     * @throws StartRefusedException if they have not been found in time, or the thread is interrupted
     */
    List<MemberAddress> await(MemberSource.Dns source, String self, @Nullable Integer expected) {
        long deadline = nanoTime.getAsLong() + LIMIT.toNanos();
        List<MemberAddress> before = List.of();
        String problem = "";
        while (true) {
            String missing;
            try {
                List<MemberAddress> found = find(source, self, expected);
                if (found.equals(before)) {
                    return found;
                }
                before = found;
                missing = "the records still change, the last were " + found;
            } catch (IOException | NotThere e) {
                before = List.of();
                missing = String.valueOf(e.getMessage());
                if (!missing.equals(problem)) {
                    log.info("Waiting for the members in {}: {}", source, missing);
                }
            }
            problem = missing;
            if (nanoTime.getAsLong() - deadline >= 0) {
                throw refused(source, problem);
            }
            sleep(source, problem);
        }
    }

    private void sleep(MemberSource.Dns source, String problem) {
        try {
            pause.sleep(PAUSE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw refused(source, problem);
        }
    }

    private static StartRefusedException refused(MemberSource.Dns source, String problem) {
        return new StartRefusedException(
                "The members could not be found in " + source + " (roster.cluster.members-from): " + problem + ".",
                "Create one SRV record for each member, whose target begins with the member's name"
                        + " (docs/operating/cluster.md), or list them in roster.cluster.members.");
    }

    private List<MemberAddress> find(MemberSource.Dns source, String self, @Nullable Integer expected)
            throws IOException, NotThere {
        List<SrvLookup.Srv> records = dns.find(source.name());
        if (records.size() > MAX_MEMBERS) {
            throw new NotThere("there are " + records.size() + " records, more than a cluster has members");
        }
        Map<String, MemberAddress> members = new TreeMap<>();
        for (SrvLookup.Srv one : records) {
            MemberAddress member = member(one);
            MemberAddress other = members.putIfAbsent(member.id(), member);
            if (other != null && !other.equals(member)) {
                throw new NotThere("two records are for a member " + member.id() + ": " + other + " and " + member);
            }
        }
        List<MemberAddress> found = new ArrayList<>(members.values());
        if (!members.containsKey(self)) {
            throw new NotThere("there is none for this member, " + self + " (roster.cluster.member), only " + found);
        }
        if (found.size() == 1) {
            throw new NotThere("there is none for any other member");
        }
        if (expected != null && found.size() != expected) {
            throw new NotThere("there are " + found.size() + " members, not the " + expected
                    + " of roster.cluster.expected-members: " + found);
        }
        return found;
    }

    private static MemberAddress member(SrvLookup.Srv found) throws NotThere {
        String target = found.target();
        String host = target.endsWith(".") ? target.substring(0, target.length() - 1) : target;
        try {
            return MemberAddress.valueOf(host.split("\\.", 2)[0] + "=" + host + ":" + found.port());
        } catch (IllegalArgumentException e) {
            throw new NotThere("the record with target " + target + " and port " + found.port()
                    + " names no member, whose name has 1 to 63 lower-case letters, digits and hyphens");
        }
    }
}
