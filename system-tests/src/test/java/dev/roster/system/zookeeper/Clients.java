package dev.roster.system.zookeeper;

import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryUntilElapsed;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.curator.x.discovery.ServiceType;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

/** What all tests with Curator need. */
final class Clients {

    static final int PATIENCE_SECONDS = 120;
    private static final int SESSION_MILLIS = 40_000;

    private Clients() {}

    /** Keeps ZooKeeper from logging every packet. */
    static void hush() {
        LoggingSystem logging = LoggingSystem.get(Clients.class.getClassLoader());
        logging.setLogLevel("org.apache.zookeeper", LogLevel.ERROR);
        logging.setLogLevel("org.apache.curator", LogLevel.WARN);
    }

    static CuratorFrameworkFactory.Builder at(List<Integer> ports) {
        hush();
        return CuratorFrameworkFactory.builder()
                .connectString(ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")))
                .sessionTimeoutMs(SESSION_MILLIS).defaultData(new byte[0])
                .retryPolicy(new RetryUntilElapsed(PATIENCE_SECONDS * 1000, 100));
    }

    static CuratorFramework start(CuratorFrameworkFactory.Builder builder) {
        CuratorFramework client = builder.build();
        client.start();
        return client;
    }

    static ServiceDiscovery<Void> discovery(CuratorFramework client) throws Exception {
        ServiceDiscovery<Void> discovery = ServiceDiscoveryBuilder.builder(Void.class).client(client)
                .basePath("/services").build();
        discovery.start();
        return discovery;
    }

    static ServiceInstance<Void> instance(String service, String id, int port) {
        return new ServiceInstance<>(service, id, "127.0.0.1", port, null, null, 0, ServiceType.DYNAMIC, null, true);
    }

    static void until(Callable<Boolean> condition) {
        await().pollInSameThread().dontCatchUncaughtExceptions().pollInterval(Duration.ofMillis(20))
                .atMost(Duration.ofSeconds(PATIENCE_SECONDS)).until(condition);
    }

    static <T> T next(BlockingQueue<T> told) throws InterruptedException {
        return Objects.requireNonNull(told.poll(PATIENCE_SECONDS, TimeUnit.SECONDS), "nothing was told");
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
