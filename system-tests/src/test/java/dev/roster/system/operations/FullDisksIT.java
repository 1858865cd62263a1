package dev.roster.system.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.roster.test.RosterCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A pipeline fills the disks of all three members. Needs the right to mount file systems. */
@Isolated
@Tag("long")
class FullDisksIT {
    @TempDir
    Path directory;

    private final List<Path> disks = new ArrayList<>();

    @BeforeEach
    void mount() throws IOException, InterruptedException {
        for (int i = 1; i <= 3; i++) {
            Path point = Files.createDirectories(directory.resolve("m" + i));
            assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=320m", "tmpfs", point.toString()),
                    "mounting needs root");
            disks.add(point);
        }
    }

    @AfterEach
    void unmount() throws IOException, InterruptedException {
        for (Path disk : disks) {
            run("umount", "-l", disk.toString());
        }
    }

    private static boolean run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start().waitFor() == 0;
    }

    @Test
    void anIncidentHasRoomAndAPurgeFreesTheDisks() throws Exception {
        Iterator<Path> next = disks.iterator();
        try (RosterCluster cluster = RosterCluster.start(3,
                member -> member.dataDirectory(next.next().resolve("data")).jvmOptions("-Xmx1g"))) {
            ApiUser admin = ApiUser.withToken(cluster.addresses().getFirst(), cluster.token());
            ApiUser ann = admin.newEditor("ann");
            ApiUser orders = ApiUser.withToken(admin.server(), admin.newApplication("prod", "orders"));
            admin.publishFlag("prod");
            assertThat(ann.publish("prod/configs/orders", "text", "x".repeat(1_000_000), 0).statusCode())
                    .isEqualTo(201);
            assertThat(ann.publish("prod/configs/orders", "text", "bad", 1).statusCode()).isEqualTo(200);

            try (StagingPipeline staging = new StagingPipeline(admin.newEditor("pipeline"), cluster.addresses())) {
                await().atMost(Duration.ofMinutes(5)).until(() -> {
                    staging.awaitRejections();
                    return allAreFull(admin, cluster, true);
                });

                assertThat(ann.signIn("ann")).isTrue();
                ann.switchFlag("prod", false);
                ann.ok("POST", "namespaces/prod/configs/orders/rollback", "{'toVersion': 1}", 2);
                orders.ok("PUT", "namespaces/prod/services/orders/instances/new", ApiUser.INSTANCE, 0);
                orders.ok("POST", "namespaces/prod/services/orders/instances/new/drain", "", 0);
                assertThat(ann.publish("prod/configs/stock", "text", "small", 0).statusCode()).isEqualTo(201);
                assertThat(allAreFull(admin, cluster, true)).isTrue();
            }

            admin.purge("staging");

            await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofSeconds(1))
                    .until(() -> allAreFull(admin, cluster, false));
            assertThat(ann.publish("staging/configs/next", "text", "x".repeat(1_000_000), 0).statusCode())
                    .isEqualTo(201);
        }
    }

    private static boolean allAreFull(ApiUser admin, RosterCluster cluster, boolean full) {
        return cluster.addresses().stream()
                .allMatch(member -> admin.at(member).ok("GET", "cluster/space", "", 0).path("diskFull")
                        .asBoolean() == full);
    }
}
