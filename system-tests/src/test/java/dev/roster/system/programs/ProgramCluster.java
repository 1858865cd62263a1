package dev.roster.system.programs;

import dev.roster.test.FreePorts;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Three members that serve one protocol and require credentials. Used by one thread. */
final class ProgramCluster implements AutoCloseable {

    /** How long a test waits for a member or a program, on a busy machine. */
    static final Duration TIMEOUT = Duration.ofMinutes(4);

    /** Clients of Nacos expect gRPC this far above the port that they are given. */
    private static final int NACOS_GRPC_OFFSET = 1000;

    private final List<String> addresses = new ArrayList<>();
    private final RosterCluster cluster;

    /**
     * Starts the members and waits until they are ready.
     *
     * @param protocol as in {@code roster.protocol.enabled}
     * @param settings applied to each member
     */
    ProgramCluster(String protocol, Consumer<RosterProcessBuilder> settings) {
        cluster = RosterCluster.start(3, member -> {
            int port = protocol.equals("nacos") ? FreePorts.nextPair(NACOS_GRPC_OFFSET) : FreePorts.next();
            addresses.add("127.0.0.1:" + port);
            settings.accept(member.startTimeout(TIMEOUT).property("roster.protocol.enabled", protocol)
                    .property("roster.protocol." + protocol + ".port", Integer.toString(port)));
        });
    }

    RosterCluster cluster() {
        return cluster;
    }

    /** Returns the protocol's {@code host:port} of each member. */
    List<String> addresses() {
        return List.copyOf(addresses);
    }

    /** Kills the leader and waits for the next one. The killed member stays down. */
    void killLeader() {
        cluster.awaitLeader().kill();
        cluster.awaitLeader();
    }

    /** Kills all members before it starts any, so that nothing survives in memory, and waits until they are ready. */
    void restartAll() {
        cluster.members().stream().filter(RosterProcess::isRunning).forEach(RosterProcess::kill);
        cluster.members().forEach(RosterProcess::start);
        cluster.members().forEach(RosterProcess::awaitReady);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
