package dev.roster.system.chart;

import dev.roster.system.chart.Containers.Container;
import dev.roster.system.chart.Containers.Mount;
import dev.roster.test.JavaCommand;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/**
 * Gives members on loopback the variables, certificates, master key and heap of the chart's default values. Unlike pods on a
 * {@link TestBed}, they can reach the test's other servers. They differ from pods in these ways:
 *
 * <ul>
 * <li>Names, addresses and data directories are the test kit's, so members verify the shared name in their certificate.
 * <li>There is no Service, and no probe restarts a member.
 * <li>The memory limit only sizes the JVM, which uses only C1 to save CPU time.
 * <li>A released server gets the settings of today's chart.
 * </ul>
 */
public final class ChartSettings {
    private static final Set<String> OF_THE_TEST_KIT = Set.of("SERVER_ADDRESS", "SERVER_PORT", "ROSTER_DATADIR",
            "ROSTER_CLUSTER_MEMBER", "ROSTER_CLUSTER_MEMBERS", "ROSTER_CLUSTER_BINDADDRESS", "ROSTER_CLUSTER_PORT");

    private final Container container;
    private final String heap;

    /** Renders the chart for three members, and writes its secrets into a directory. */
    public ChartSettings(Path directory) throws IOException {
        Release release = new Release("");
        release.render(3);
        container = new Containers(directory, name -> release.find("Secret", name)).create(release.podTemplate(),
                TestBed.podName(0), "shared");
        heap = "-XX:" + Files.readAllLines(JavaCommand.distribution().resolveSibling("container.flags")).stream()
                .filter(flag -> flag.startsWith("MaxRAMPercentage=")).findFirst().orElseThrow();
    }

    public RosterProcessBuilder applyTo(RosterProcessBuilder member) {
        container.environment().forEach((name, value) -> {
            if (!OF_THE_TEST_KIT.contains(name)) {
                member.environment(name, outsideTheContainer(value));
            }
        });
        return member.property("roster.cluster.tls.shared-name", TestBed.dnsName(0)).untunedJvm()
                .jvmOptions(container.limits().toArray(String[]::new)).jvmOptions(heap, "-XX:TieredStopAtLevel=1");
    }

    /** From its next start, a member runs the server of this build as a new revision of the StatefulSet. */
    public static RosterProcessBuilder upgrade(RosterProcessBuilder member) {
        return member.ownServerJar().environment("ROSTER_CLUSTER_DEPLOYEDREVISION", "upgraded");
    }

    private String outsideTheContainer(String value) {
        for (Mount mount : container.mounts()) {
            if (value.startsWith(mount.path() + "/")) {
                return mount.folder() + value.substring(mount.path().length());
            }
        }
        return value;
    }
}
