package dev.roster.server.cluster.bootstrap;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.file.AtomicFile;
import dev.roster.server.settings.MemberSource;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.store.raft.MemberAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The members that this one starts with: listed in the properties, or found in DNS or at a discovery URL. Found members
 * are saved in the data directory and reused from then on, because a record that is missing while its member is down
 * must neither block startup nor let the rest form a smaller cluster.
 *
 * @param self this member
 * @param all all of them, this one included
 */
public record ClusterMembers(MemberAddress self, List<MemberAddress> all) {
    private static final Logger log = LoggerFactory.getLogger(ClusterMembers.class);

    /** Holds the source on the first line, then one member per line. */
    static final String FILE = "members-found";

    /** Returns the members, running discovery first if needed. */
    public static ClusterMembers of(RosterProperties.Cluster cluster, Path data, UrlDiscovery urls) {
        return of(cluster, data, source -> switch (source) {
            case MemberSource.Dns dns -> new MemberDiscovery(new DnsSrvLookup(null), System::nanoTime, Thread::sleep)
                    .await(dns, cluster.member(), cluster.expectedMembers());
            case MemberSource.Url url -> urls.await(url, cluster);
        });
    }

    static ClusterMembers of(RosterProperties.Cluster cluster, Path data,
            Function<MemberSource, List<MemberAddress>> discovery) {
        MemberSource source = cluster.membersFrom();
        List<MemberAddress> all = source == null
                ? cluster.namedMembers()
                : found(source, cluster, data.resolve(FILE), discovery);
        MemberAddress self = all.stream().filter(member -> member.id().equals(cluster.member())).findFirst()
                .orElseThrow();
        return new ClusterMembers(self, all);
    }

    private static List<MemberAddress> found(MemberSource source, RosterProperties.Cluster cluster, Path file,
            Function<MemberSource, List<MemberAddress>> discovery) {
        try {
            List<MemberAddress> noted = read(file, source, cluster.member());
            if (noted != null) {
                log.info("The members are {}, as they were found in {} before (noted in {})", noted, source, file);
                return noted;
            }
            List<MemberAddress> found = discovery.apply(source);
            write(file, source, found);
            log.info("The members are {}, found in {}", found, source);
            return found;
        } catch (IOException e) {
            throw new StartRefusedException("The file " + file + " can't be used: " + e.getClass().getSimpleName()
                    + ": " + e.getMessage() + ".", "Let the user of this process read and write it.");
        }
    }

    private static @Nullable List<MemberAddress> read(Path file, MemberSource source, String self)
            throws IOException {
        if (!Files.exists(file)) {
            return null;
        }
        List<String> lines = Files.readAllLines(file);
        if (lines.isEmpty() || !lines.getFirst().equals(source.toString())) {
            return null;
        }
        try {
            List<MemberAddress> noted = lines.stream().skip(1).map(MemberAddress::valueOf).toList();
            return noted.stream().anyMatch(member -> member.id().equals(self)) ? noted : null;
        } catch (IllegalArgumentException e) {
            throw new StartRefusedException("The file " + file + " is damaged: " + e.getMessage() + ".",
                    "Remove it while all members run or can be found in " + source + "; it will be recreated.");
        }
    }

    private static void write(Path file, MemberSource source, List<MemberAddress> found) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add(source.toString());
        found.forEach(member -> lines.add(member.toString()));
        Path written = file.resolveSibling(FILE + ".tmp");
        Files.write(written, lines);
        AtomicFile.move(written, file);
    }
}
