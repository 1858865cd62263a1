package dev.roster.benchmarks.company;

import dev.roster.server.trust.MasterKeys;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/** A single server or a cluster, with security on and 2 GiB of heap for each member. */
record Servers(List<RosterProcess> members, String adminPassword) implements AutoCloseable {
    static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1,-XX:CompileThresholdScaling=0.1,"
            + "-XX:ReservedCodeCacheSize=200m,-XX:+UseSerialGC,-XX:MetaspaceSize=256m,-Xms1g,-Xmn400m";

    /**
     * Starts the members, and waits until they are ready.
     *
     * @param data the directory of a single server
     * @param jvm options, with commas
     */
    static Servers start(Path jar, int size, Path data, String jvm) {
        UnaryOperator<RosterProcessBuilder> settings = member -> member.serverJar(jar).untunedJvm().jvmOptions("-Xmx2g")
                .jvmOptions(jvm.split(",", -1)).startTimeout(Duration.ofMinutes(10))
                .property("roster.git.allowed-addresses", "127.0.0.1")
                .property("roster.git.allowed-urls", "http://127.0.0.1:");
        if (size == 1) {
            RosterProcess server = settings.apply(RosterProcess.builder()).dataDirectory(data).build();
            return new Servers(List.of(server.start().awaitReady()), server.adminPassword());
        }
        String masterKey = MasterKeys.random(new SecureRandom());
        RosterCluster cluster = RosterCluster.start(size,
                member -> settings.apply(member).property("roster.secrets.master-key", masterKey));
        return new Servers(cluster.members(), cluster.adminPassword());
    }

    URI address() {
        return members.getFirst().address();
    }

    @Override
    public void close() {
        members.forEach(RosterProcess::close);
    }
}
