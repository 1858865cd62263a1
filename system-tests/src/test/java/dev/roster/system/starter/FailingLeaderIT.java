package dev.roster.system.starter;

import static dev.roster.system.starter.Application.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.client.ApiCall;
import dev.roster.system.MemberFaults;
import dev.roster.system.Tools;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The leader fails in part, while applications with default settings are connected to it, and configuration and instances
 * keep changing. No application loses its registration, and each follows the changes again. The test prints for how long.
 */
@Isolated
@Tag("long")
class FailingLeaderIT {

    /** More than an instance's TTL and the grace of a new leader. */
    private static final Duration FAULT = Duration.ofSeconds(50);
    private static final List<Application> APPLICATIONS = new ArrayList<>();

    private static RosterCluster cluster;
    private static Rounds rounds;

    enum Fault {
        HUNG_DISK, BLOCKED_OUTPUT, NO_CONNECTIONS
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        cluster = RosterCluster.start(3, MemberFaults::withOutputReader);
        rounds = new Rounds(cluster);
        String addresses = cluster.addresses().stream().map(URI::toString).collect(Collectors.joining(","));
        for (BootLine line : BootLine.values()) {
            APPLICATIONS.add(new Application(cluster.members().getFirst(), "default", "shelf", line,
                    Files.createTempDirectory(directory, "shelf"), CallChain.jars(line, "cloud", "shelf"))
                    .withFile("token", cluster.token())
                    .start("--roster.client.addresses=" + addresses));
        }
    }

    @AfterAll
    static void stop() {
        APPLICATIONS.forEach(Application::close);
        rounds.close();
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource
    void applicationsStayRegisteredAndBecomeCurrentAgain(Fault fault) throws Exception {
        cluster.members().forEach(RosterProcess::awaitReady);
        rounds.writeThrough(cluster.members());
        awaitCurrent();
        RosterProcess leader = cluster.members().stream().max(Comparator.comparing(FailingLeaderIT::connections))
                .orElseThrow();
        if (cluster.awaitLeader() != leader) {
            cluster.client().api()
                    .tell(ApiCall.put("/cluster/leader").body(Map.of("id", cluster.id(leader))).patient(PATIENCE));
        }
        await("a leader with clients").atMost(PATIENCE).until(() -> cluster.awaitLeader() == leader);
        RosterProcess follower = cluster.followers().getFirst();
        rounds.writeThrough(cluster.followers());
        awaitCurrent();
        Map<String, Object> registered = registrations(follower);
        Map<String, Duration> behind = new HashMap<>();

        try (AutoCloseable _ = switch (fault) {
            case HUNG_DISK -> MemberFaults.delaySyncs(leader, "600s");
            case BLOCKED_OUTPUT -> blockAndFillOutput(leader);
            case NO_CONNECTIONS -> MemberFaults.dropConnectionsTo(leader);
        }) {
            await().during(FAULT).atMost(FAULT.plus(PATIENCE)).until(() -> {
                for (Application application : APPLICATIONS) {
                    behind.merge(application.id(), rounds.sinceNext(round(application)),
                            (one, other) -> one.compareTo(other) > 0 ? one : other);
                }
                return true;
            });
            System.out.println(fault + ": applications were behind for at most " + behind.values());

            awaitCurrent();
            assertThat(registrations(follower)).hasSameSizeAs(APPLICATIONS).isEqualTo(registered);
        }
    }

    private static AutoCloseable blockAndFillOutput(RosterProcess member) throws IOException {
        AutoCloseable block = MemberFaults.blockOutput(member);
        rounds.register(member, 600);
        return block;
    }

    private static void awaitCurrent() {
        int next = rounds.last() + 1;
        for (Application application : APPLICATIONS) {
            await("round " + next + " at " + application.id()).atMost(PATIENCE).until(() -> round(application) >= next);
        }
    }

    private static int round(Application application) throws IOException, InterruptedException {
        return Integer.parseInt(application.get("/round"));
    }

    /** Returns when each application was registered. One that has expired in between has a later time. */
    private static Map<String, Object> registrations(RosterProcess member) {
        return rounds.clientOf(member).registry().find("shelf").orElseThrow().instances().stream()
                .collect(Collectors.toMap(instance -> instance.id(), instance -> instance.registeredAt()));
    }

    /** Counts the connections to a member's API, other than this test's. */
    private static long connections(RosterProcess member) {
        try {
            Process ss = new ProcessBuilder(Tools.require("ss").toString(), "-tnpH", "state", "established",
                    "dport = :" + member.address().getPort()).start();
            return new String(ss.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines()
                    .filter(line -> !line.contains("pid=" + ProcessHandle.current().pid() + ",")).count();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
