package dev.roster.system.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.walkthrough.ConstantLoad;
import dev.roster.system.walkthrough.SampleProcess;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.util.FileSystemUtils;

/**
 * Three members with the chart's heap, and a pipeline that keeps their store full. {@code -Droster.full-store.seconds=600} makes one
 * user sign in and roll back for longer.
 */
@Isolated
@Tag("long")
class FullClusterIT {
    private static final Duration INSISTING = Duration.ofSeconds(Integer.getInteger("roster.full-store.seconds", 20));
    private static final Duration PATIENCE = Duration.ofSeconds(180);
    private static final Map<String, String> IN_PROD = Map.of("ROSTER_CLIENT_NAMESPACE", "prod",
            "SPRING_CLOUD_LOADBALANCER_RETRY_ENABLED", "false", "JAVA_TOOL_OPTIONS",
            "-Djdk.httpclient.redirects.retrylimit=1 -Djdk.httpclient.disableRetryConnect=true");

    @TempDir
    Path directory;

    private final RosterCluster cluster = RosterCluster.start(3,
            member -> member.jvmOptions("-Xmx595m", "-XX:+ExitOnOutOfMemoryError"));
    private final ApiUser admin = ApiUser.withToken(cluster.addresses().getFirst(), cluster.token());
    private final List<SampleProcess> applications = new ArrayList<>();

    @AfterEach
    void stop() {
        applications.forEach(SampleProcess::close);
        cluster.close();
    }

    @Test
    void productionGoesOnAndAnAdminFreesTheSpace() throws Exception {
        ApiUser ann = admin.newEditor("ann");
        ApiUser bob = admin.newEditor("bob");
        admin.publishFlag("prod");
        for (int version = 0; version < 2; version++) {
            assertThat(ann.publish("prod/configs/large", "text", version + "x".repeat(1_040_000), version).statusCode())
                    .isLessThan(300);
        }
        try (StagingPipeline staging = new StagingPipeline(admin.newEditor("pipeline"), cluster.addresses())) {
            staging.awaitRejections();
            restartAndRollBack(bob);
            insist(ann, bob);
            replaceTheDiskOf(cluster.member("m3"), bob);
            staging.awaitRejections();
            System.out.println("staging was rejected " + staging.rejections() + " times");
        }

        admin.purge("staging");

        assertThat(admin.ok("GET", "cluster/space", "", 0).path("bytes").asLong()).isLessThan(80L << 20);
        assertThat(ann.publish("prod/configs/next", "text", "x".repeat(1_000_000), 0).statusCode()).isEqualTo(201);
        assertThat(cluster.members()).allMatch(RosterProcess::isRunning);
    }

    private void restartAndRollBack(ApiUser editor) throws IOException, InterruptedException {
        assertThat(editor.publish("prod/configs/orders", "yaml", "greeting.text: good", 0).statusCode()).isEqualTo(201);
        String token = admin.newApplication("prod", "inventory");
        List<Integer> ports = List.of(FreePorts.next(), FreePorts.next());
        List<SampleProcess> old = List.of(start("inventory", ports.get(0), token, 1),
                start("inventory", ports.get(1), token, 2));
        int ordersPort = FreePorts.next();
        SampleProcess orders = start("orders", ordersPort, admin.newApplication("prod", "orders"), 0);
        await().atMost(PATIENCE).until(() -> orders.get("/orders/book").startsWith("200"));

        try (ConstantLoad load = new ConstantLoad(ordersPort, 2, Duration.ofMillis(20))) {
            for (int i = 0; i < ports.size(); i++) {
                load.awaitAnswersBy(ports.get(i), PATIENCE);
                int port = FreePorts.next();
                start("inventory", port, token, i);
                load.awaitAnswersBy(port, PATIENCE);
                old.get(i).stop();
            }
            assertThat(editor.publish("prod/configs/orders", "yaml", "greeting.text: bad", 1).statusCode())
                    .isEqualTo(200);
            await().atMost(PATIENCE).until(() -> orders.get("/greeting").equals("200 bad"));
            editor.ok("POST", "namespaces/prod/configs/orders/rollback", "{'toVersion': 1}", 2);
            await().atMost(PATIENCE).until(() -> orders.get("/greeting").equals("200 good"));
            load.close();
            System.out.println(load.answered() + " calls, " + load.failures().size() + " failed");
            assertThat(load.failures()).isEmpty();
        }
        applications.forEach(SampleProcess::close);
    }

    private SampleProcess start(String name, int port, String token, int member) throws IOException {
        SampleProcess process = SampleProcess.start(name, port, cluster.addresses().get(member), token,
                Files.createDirectories(directory.resolve(name + port)), IN_PROD);
        applications.add(process);
        return process;
    }

    private void insist(ApiUser user, ApiUser other) {
        int rounds = 0;
        int signIns = 0;
        long version = 2;
        for (Instant end = Instant.now().plus(INSISTING); Instant.now().isBefore(end); rounds++) {
            ApiUser there = user.at(cluster.addresses().get(rounds % 3));
            signIns += there.signIn("ann") ? 1 : 0;
            int status = there.send("POST", "namespaces/prod/configs/large/rollback",
                    "{'toVersion': " + (version - 1) + "}", version).statusCode();
            assertThat(status).isIn(200, 503);
            version += status == 200 ? 1 : 0;
        }
        System.out.printf("of %d rounds, %d sign-ins and %d rollbacks of 1 MiB passed%n", rounds, signIns, version - 2);
        assertThat(version).isGreaterThan(2);
        assertThat(other.signIn("bob")).isTrue();
        other.switchFlag("prod", false);
        other.ok("POST", "namespaces/prod/configs/large/rollback", "{'toVersion': " + (version - 1) + "}", version);
    }

    private void replaceTheDiskOf(RosterProcess member, ApiUser user) throws IOException {
        member.kill();
        FileSystemUtils.deleteRecursively(member.dataDirectory());
        member.start().awaitReady(PATIENCE);

        ApiUser there = user.at(member.address());
        await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> there.switchFlag("prod", true));
        assertThat(admin.at(member.address()).ok("GET", "cluster/space", "", 0).at("/namespaces/0/bytes").asLong())
                .isGreaterThan(150L << 20);
    }
}
