package dev.roster.system.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceStatus;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A real application with the discovery of Spring Cloud Zookeeper. */
@ExtendWith(SharedRoster.Resolver.class)
@Tag("long")
class SpringZookeeperIT {

    private static final String NAME = "keeper";

    @Test
    void findsItselfByZnodesAndShowsUpInTheRegistry(SharedRoster roster, @TempDir Path directory) throws IOException {
        var registry = roster.process().client().registry();
        try (SpringProcess application = start(directory, roster.ports().zookeeper()).awaitReady()) {
            eventually(() -> assertThat(get(application, "/call/" + NAME)).isEqualTo("hello Bonn"));
            eventually(() -> assertThat(registry.get(NAME).instances()).extracting(Instance::port, Instance::status)
                    .containsExactly(tuple(application.address().getPort(), InstanceStatus.UP)));

            application.stop();
            eventually(() -> assertThat(registry.find(NAME)).isEmpty());
        }
    }

    private static SpringProcess start(Path directory, int port) throws IOException {
        return SpringProcess.start(Path.of("spring-cloud/clients/Branch.java"), "branch.Branch",
                SpringProcess.jars("spring-cloud/zookeeper"), directory,
                List.of("spring.application.name=" + NAME, "greeting.text=hello", "greeting.town=Bonn",
                        "spring.cloud.zookeeper.connect-string=127.0.0.1:" + port,
                        "spring.cloud.zookeeper.block-until-connected-wait=60",
                        "spring.cloud.zookeeper.discovery.instance-host=127.0.0.1",
                        "spring.cloud.loadbalancer.cache.ttl=1s"));
    }

    private static String get(SpringProcess application, String path) throws IOException {
        try (InputStream answer = application.address().resolve(path).toURL().openStream()) {
            return new String(answer.readAllBytes(), UTF_8);
        }
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(2)).ignoreExceptions().untilAsserted(assertion);
    }
}
