package dev.roster.system.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What balancers are told of a member whose disk fills up. Takes file systems of its own, and so the right to mount them. */
@Tag("long")
class FullDiskProbesIT {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** A disk is nearly full below 96 MiB, and has room again from 128 MiB on. */
    private static final String SIZE = "256m";
    private static final long LEFT_BYTES = 60L << 20;
    private static final int CHUNK_BYTES = 1 << 20;

    @TempDir
    private Path directory;
    private int made;

    @BeforeEach
    void mount() throws IOException, InterruptedException {
        for (int i = 1; i <= 3; i++) {
            Path point = Files.createDirectories(directory.resolve("m" + i));
            assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=" + SIZE, "tmpfs", point.toString()),
                    "a file system of limited size can't be mounted here: that takes root");
        }
    }

    @AfterEach
    void unmount() throws IOException, InterruptedException {
        for (int i = 1; i <= 3; i++) {
            run("umount", "-l", directory.resolve("m" + i).toString());
        }
    }

    private static boolean run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start().waitFor() == 0;
    }

    @Test
    void leaveItOutWhileOthersTakeNewData() {
        try (RosterCluster cluster = RosterCluster.start(3,
                builder -> builder.dataDirectory(directory.resolve("m" + ++made).resolve("data")))) {
            RosterProcess full = cluster.followers().getFirst();
            awaitProbes(full, 200, 200, 200);

            fill(full);
            awaitProbes(full, 503, 200, 503);
            cluster.members().stream().filter(member -> member != full)
                    .forEach(member -> awaitProbes(member, 200, 200, 200));

            cluster.members().stream().filter(member -> member != full).forEach(FullDiskProbesIT::fill);
            cluster.members().forEach(member -> awaitProbes(member, 200, 200, 503));

            cluster.members().forEach(FullDiskProbesIT::makeRoom);
            cluster.members().forEach(member -> awaitProbes(member, 200, 200, 200));

            String disk = " : The disk of " + full.dataDirectory().resolve("raft");
            assertThat(full.log())
                    .containsPattern(disk + " is nearly full: \\d+ MiB are left, 96 MiB are needed\\. "
                            + "Data that keeps growing is rejected\\R")
                    .containsPattern(" : This member is not ready while its disk is nearly full: "
                            + "a quorum accepts writes without it\\R")
                    .containsPattern(" : This member no longer reports not ready because of its disk\\R")
                    .containsPattern(disk + " has room again: \\d+ MiB\\. New data is accepted\\R");
        }
    }

    private static void awaitProbes(RosterProcess member, int readiness, int readers, int writers) {
        await("readiness, readers, writers").atMost(PATIENCE).untilAsserted(
                () -> assertThat(new int[]{probe(member, "readiness"), probe(member, "readers"),
                        probe(member, "writers")}).containsExactly(readiness, readers, writers));
    }

    private static int probe(RosterProcess member, String name) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(HttpRequest.newBuilder(URI.create(member.address() + "/actuator/health/" + name))
                    .build(), BodyHandlers.discarding()).statusCode();
        }
    }

    private static Path ballast(RosterProcess member) {
        return member.dataDirectory().resolveSibling("ballast");
    }

    private static void fill(RosterProcess member) {
        Path file = ballast(member);
        try (OutputStream out = Files.newOutputStream(file)) {
            while (Files.getFileStore(file).getUsableSpace() > LEFT_BYTES) {
                out.write(new byte[CHUNK_BYTES]);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void makeRoom(RosterProcess member) {
        try {
            Files.delete(ballast(member));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
