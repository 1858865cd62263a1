package dev.roster.server.lifecycle;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.security.Role;
import dev.roster.server.settings.IneffectiveSettings;
import dev.roster.server.settings.Program;
import dev.roster.server.settings.ProtocolProperties;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.store.raft.MemberAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Checks before any port opens that the server is not exposed: without authentication it listens only on loopback, and
 * the member port needs TLS beyond loopback. No property disables this.
 */
public final class ProtectedMode {
    private static final Logger log = LoggerFactory.getLogger(ProtectedMode.class);

    private ProtectedMode() {}

    /** Rejects insecure settings, and cluster settings that cannot work. */
    public static void check(Environment environment) {
        IneffectiveSettings.check(environment, Program.SERVER);
        RosterProperties properties = Binder.get(environment).bindOrCreate("roster", RosterProperties.class);
        checkListener(environment, properties.security().enabled());
        checkCluster(properties.cluster());
        checkProtocols(environment);
        ProviderSettings.check(environment, properties.security().enabled());
    }

    /** Returns whether clients reach this server by TLS. */
    public static boolean hasTls(Environment environment) {
        return environment.getProperty("server.ssl.enabled", Boolean.class, true)
                && Stream.of("server.ssl.bundle", "server.ssl.certificate", "server.ssl.key-store")
                        .anyMatch(environment::containsProperty);
    }

    private static void checkListener(Environment environment, boolean secured) {
        checkAddress(environment, secured, "server.address", environment.getProperty("server.address"));
        String managementPort = environment.getProperty("management.server.port");
        if (managementPort != null && !managementPort.equals(environment.getProperty("server.port"))
                && !managementPort.startsWith("-")) {
            checkAddress(environment, secured, "management.server.address",
                    environment.getProperty("management.server.address"));
        }
    }

    private static void checkAddress(Environment environment, boolean secured, String property,
            @Nullable String address) {
        if (isLoopback(address)) {
            return;
        }
        String shown = address == null || address.isBlank() ? "all addresses of this machine" : address;
        if (!secured) {
            throw new StartRefusedException(
                    "Security is switched off (roster.security.enabled=false) and the server would listen on " + shown
                            + " (" + property + "): everybody who reaches it could read and change everything.",
                    "Either leave security on: remove roster.security.enabled=false. Or let only this machine in: set "
                            + property + "=127.0.0.1.");
        }
        if (!hasTls(environment)) {
            log.warn("Listening on {} without TLS: passwords and tokens travel in clear text, unless a proxy in front "
                    + "adds TLS (docs/operating/tls.md)", shown);
        }
    }

    /** Protocols listen on the server's address, which is checked already, so only anonymous access is left. */
    private static void checkProtocols(Environment environment) {
        ProtocolProperties protocols = ProtocolProperties.of(environment);
        if (protocols.protocols().isEmpty() || protocols.anonymousRole() == Role.NONE) {
            return;
        }
        if (protocols.anonymousNetworks().isEmpty() && !isLoopback(environment.getProperty("server.address"))) {
            throw new StartRefusedException(
                    "roster.protocol.anonymous-role lets clients without credentials in as "
                            + protocols.anonymousRole().label()
                            + ", and the server would listen beyond this machine (server.address).",
                    "Restrict their networks: set roster.protocol.anonymous-networks, for example to 10.0.0.0/8."
                            + " Or remove roster.protocol.anonymous-role.");
        }
    }

    private static void checkReplica(RosterProperties.Cluster cluster) {
        if (cluster.joinsByItself()) {
            throw new StartRefusedException("Both roster.cluster.replica and roster.cluster.joins-by-itself are true.",
                    "Remove roster.cluster.joins-by-itself, which asks for a vote. A read replica joins without it.");
        }
        if (cluster.members().size() < 2
                || cluster.members().stream().noneMatch(one -> one.id().equals(cluster.member()))) {
            throw new StartRefusedException(
                    "roster.cluster.replica is true, and roster.cluster.members is " + cluster.members() + ".",
                    "List the voters and this replica, " + cluster.member() + ", in its roster.cluster.members."
                            + " Leave the voters' own lists as they are.");
        }
    }

    private static void checkCluster(RosterProperties.Cluster cluster) {
        if (cluster.replica()) {
            checkReplica(cluster);
        }
        if (cluster.isStandalone()) {
            checkJoining(cluster);
            return;
        }
        checkMembers(cluster);
        checkTrust(cluster);
    }

    /** A member without a list of members sets up no TLS, so it must not listen where others reach it. */
    private static void checkJoining(RosterProperties.Cluster cluster) {
        if (cluster.joinsByItself() && (!cluster.bindAddress().isLoopbackAddress() || cluster.tls() != null
                || cluster.joinToken() != null || cluster.joinTokenFile() != null)) {
            throw new StartRefusedException(
                    "roster.cluster.joins-by-itself opens the member port, and without a list of members that port"
                            + " would use neither certificates nor a join token.",
                    "Set roster.cluster.members, even if it names only this member. Or remove"
                            + " roster.cluster.joins-by-itself.");
        }
    }

    private static void checkMembers(RosterProperties.Cluster cluster) {
        if (cluster.members().isEmpty()) {
            return;
        }
        if (cluster.membersFrom() != null) {
            throw new StartRefusedException(
                    "Both roster.cluster.members and roster.cluster.members-from are set.",
                    "Keep one of them, the same on all members.");
        }
        Set<String> ids = new HashSet<>();
        for (MemberAddress member : cluster.members()) {
            if (!ids.add(member.id())) {
                throw new StartRefusedException("roster.cluster.members names " + member.id() + " twice.",
                        "Give every member a name of its own.");
            }
        }
        if (!ids.contains(cluster.member())) {
            throw new StartRefusedException(
                    "This member is called " + cluster.member() + ", which is not among roster.cluster.members: "
                            + cluster.members() + ".",
                    "Set roster.cluster.member to the name of this member, or add it to roster.cluster.members, in the"
                            + " same way on all members.");
        }
    }

    private static void checkTrust(RosterProperties.Cluster cluster) {
        List<String> given = new ArrayList<>();
        if (cluster.joinTokenFile() != null) {
            given.add("roster.cluster.join-token-file");
        }
        if (cluster.joinToken() != null) {
            given.add("roster.cluster.join-token");
        }
        if (cluster.tls() != null) {
            given.add("roster.cluster.tls");
        }
        if (given.size() > 1) {
            throw new StartRefusedException(
                    "Members can use only one authentication method, and there are " + given.size() + ": "
                            + String.join(", ", given) + ".",
                    "Keep one of them, the same on all members.");
        }
        if (given.isEmpty() && !cluster.bindAddress().isLoopbackAddress()) {
            throw new StartRefusedException(
                    "This member would listen for the others on " + cluster.bindAddress().getHostAddress()
                            + " without TLS: everybody who reaches it could join the cluster, and read and change"
                            + " everything.",
                    "Create a join token with 'bin/roster join-token', copy it to all members and name it in"
                            + " roster.cluster.join-token-file; or give certificates of your own in"
                            + " roster.cluster.tls.certificate, private-key and ca (docs/operating/tls.md). Or run"
                            + " all members on this machine: set roster.cluster.bind-address=127.0.0.1.");
        }
    }

    private static boolean isLoopback(@Nullable String address) {
        try {
            return address != null && !address.isBlank() && InetAddress.getByName(address).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
