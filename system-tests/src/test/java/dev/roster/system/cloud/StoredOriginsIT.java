package dev.roster.system.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What foreign clients stored at data version 4 opens for ever. The backup stays as it is; a later version gets its own. */
@Tag("compat")
class StoredOriginsIT {

    private static final String SESSION = "89c57403-7b46-8212-ff78-741b6e58b40d";

    private final RosterProcessBuilder builder = RosterProcess.builder().property("roster.protocol.anonymous-role",
            "editor");
    private final ProtocolPorts ports = ProtocolPorts.enable(builder);

    @Test
    void eachClientFindsWhatItStored(@TempDir Path data) throws Exception {
        try (InputStream sample = getClass().getResourceAsStream("backup-data-version-4.roster")) {
            Files.copy(sample, data.resolve("restore.seed"));
        }
        try (RosterProcess _ = builder.dataDirectory(data).build().start().awaitReady();
                ZooKeeper znodes = new ZooKeeper("127.0.0.1:" + ports.zookeeper(), 40_000, _ -> {})) {
            assertAnswers(ports.eureka(), "/eureka/vips/orders", "orders/1", "192.0.2.1");
            assertAnswers(ports.consul(), "/v1/agent/services", "\"ID\":\"stock-8080\"", "blue");
            assertAnswers(ports.consul(), "/v1/kv/jobs/lock", "\"Flags\":42", SESSION);
            assertAnswers(ports.consul(), "/v1/session/info/" + SESSION, "nightly");
            assertAnswers(ports.nacos(), "/nacos/v1/ns/instance/list?groupName=pay&serviceName=billing", "192.0.2.3");
            assertAnswers(ports.nacos(), "/nacos/v1/cs/configs?group=SHARED&dataId=limits.yaml", "most: 3");

            assertThat(znodes.getData("/queue/job-0000000000", false, null)).asString().isEqualTo("first");
            assertThat(znodes.getACL("/queue/job-0000000000", null)).isEqualTo(Ids.READ_ACL_UNSAFE);
            assertThat(znodes.create("/queue/job-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL))
                    .isEqualTo("/queue/job-0000000001");
        }
    }

    /** A member refuses questions while it builds its index. */
    private void assertAnswers(int port, String path, String... parts) {
        URI url = URI.create("http://127.0.0.1:" + port + path);
        String answer = await().atMost(Duration.ofMinutes(1)).ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> read(url), text -> !text.isEmpty());
        assertThat(answer).contains(parts);
    }

    private static String read(URI url) throws IOException {
        try (InputStream answer = url.toURL().openStream()) {
            return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
