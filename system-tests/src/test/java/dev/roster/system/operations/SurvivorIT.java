package dev.roster.system.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.client.RosterClient;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two of three disks are lost, and all three members serve again: by the commands that docs/operating/disaster-recovery.md has. */
@Tag("long")
class SurvivorIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final int DOCUMENTS = 20;
    private static final String CONFIRMATION = "--confirm=lose-what-only-others-had";

    @TempDir
    private Path folder;

    @Test
    void goesOnFromWhatOneMemberHas() throws IOException {
        AtomicInteger number = new AtomicInteger();
        try (RosterCluster cluster = RosterCluster.start(3,
                builder -> builder.dataDirectory(folder.resolve("data-" + number.incrementAndGet())))) {
            IntStream.range(0, DOCUMENTS).forEach(i -> publish(cluster, "early-" + i));
            publish(cluster, "before");
            Path token = Files.writeString(folder.resolve("token"), cluster.token());
            RosterProcess survivor = cluster.member("m1");
            Awaitility.await("the survivor has everything").atMost(PATIENCE)
                    .until(() -> has(cluster, survivor, "before"));

            cluster.member("m2").kill();
            cluster.member("m3").kill();
            long lost = System.nanoTime();
            Files.move(folder.resolve("data-2"), folder.resolve("found-again"));
            Files.move(folder.resolve("data-3"), folder.resolve("lost"));
            String data = "--roster.data-dir=" + survivor.dataDirectory();
            refused("Another Roster server uses the data directory", "force-new-cluster", data, CONFIRMATION);
            refused("Another Roster server uses the data directory", "backup", "running.backup", data);
            survivor.stop();

            assertThat(done("backup", "offline.backup", data)).contains("of m1, m2, m3");
            done("restore", "offline.backup", "--roster.data-dir=" + folder.resolve("elsewhere"));
            refused("Nothing was changed. If m1 has the newest surviving data", "force-new-cluster", data);
            assertThat(survivor.dataDirectory().resolve("raft-before-new-cluster")).doesNotExist();
            assertThat(done("force-new-cluster", data, CONFIRMATION)).contains("has the data of m1",
                    "Whatever the others acknowledged without m1 is lost");
            assertThat(survivor.dataDirectory().resolve("raft-before-new-cluster")).isDirectory();

            survivor.restart();
            assertThat(has(cluster, survivor, "before")).isTrue();
            publish(cluster, "alone");

            long detour = System.nanoTime();
            comeBackWithTheirData(cluster);
            lost += System.nanoTime() - detour;
            assertThat(survivor.isReady()).as(survivor.logTail()).isTrue();
            publish(cluster, "still-alone");

            for (String member : List.of("m2", "m3")) {
                String[] server = {"--url=" + survivor.address(), "--token-file=" + token};
                done(with(server, "members", "add", member));
                cluster.member(member).restart();
                Awaitility.await(member + " has a vote").atMost(PATIENCE).until(
                        () -> run(with(server, "members", "promote", member)).exitCode() == 0);
            }
            for (RosterProcess member : cluster.members()) {
                member.awaitReady();
            }
            System.out.printf("From two lost disks to three members that serve: %d s; lost %d of %d documents%n",
                    TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - lost),
                    DOCUMENTS - IntStream.range(0, DOCUMENTS).filter(i -> has(cluster, survivor, "early-" + i)).count(),
                    DOCUMENTS);
            survivor.kill();
            publish(cluster, "together");
            survivor.restart();

            for (RosterProcess member : cluster.members()) {
                for (String item : List.of("before", "alone", "still-alone", "together")) {
                    Awaitility.await(item).atMost(PATIENCE).until(() -> has(cluster, member, item));
                }
            }
        }
    }

    /** Two of three are a majority of the old cluster: it serves again, and must not do anything to the new one. */
    private void comeBackWithTheirData(RosterCluster cluster) throws IOException {
        RosterProcess survivor = cluster.member("m1");
        Files.move(folder.resolve("found-again"), folder.resolve("data-2"));
        Files.move(folder.resolve("lost"), folder.resolve("data-3"));
        cluster.member("m2").start();
        cluster.member("m3").start();
        cluster.member("m2").awaitReady();
        cluster.member("m3").awaitReady();
        Awaitility.await("the survivor has heard both").atMost(PATIENCE).until(() -> survivor.log().lines()
                .filter(line -> line.contains("has data of the previous cluster")).count() == 2);
        cluster.member("m2").kill();
        cluster.member("m3").kill();
        Files.move(folder.resolve("data-2"), folder.resolve("found-again"));
        Files.move(folder.resolve("data-3"), folder.resolve("lost"));
    }

    private static void publish(RosterCluster cluster, String item) {
        cluster.client().configs().create(item, new PublishRequest(ConfigFormat.YAML, "a: " + item, null));
    }

    private static boolean has(RosterCluster cluster, RosterProcess member, String item) {
        try (RosterClient one = cluster.clientOf(List.of(member.address()))) {
            return one.configs().find(item).filter(found -> found.content().equals("a: " + item)).isPresent();
        }
    }

    private static String[] with(String[] options, String... words) {
        List<String> all = new ArrayList<>(Arrays.asList(words));
        all.addAll(Arrays.asList(options));
        return all.toArray(String[]::new);
    }

    private ServerCommand run(String... arguments) {
        return ServerCommand.run(folder, arguments);
    }

    private String done(String... arguments) {
        ServerCommand command = run(arguments);
        assertThat(command.exitCode()).as(command.output()).isZero();
        return command.output();
    }

    private void refused(String why, String... arguments) {
        ServerCommand command = run(arguments);
        assertThat(command.exitCode()).as(command.output()).isEqualTo(1);
        assertThat(command.output()).contains(why);
    }
}
