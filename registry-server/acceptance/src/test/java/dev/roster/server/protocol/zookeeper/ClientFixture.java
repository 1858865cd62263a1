package dev.roster.server.protocol.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.ServerTest;
import dev.roster.server.protocol.Protocol;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** ZooKeeper's own client at the shared server, below a znode of each test's own. */
@Timeout(120)
abstract class ClientFixture extends ServerTest {

    final String root = "/" + UUID.randomUUID();

    /** What watches and callbacks were told, in the order of the client's thread for events. */
    final BlockingQueue<String> told = new LinkedBlockingQueue<>();
    final Watcher watcher = event -> {
        if (event.getPath() != null) {
            told.add(event.getType() + " " + event.getPath());
        }
    };

    ZooKeeper zk;

    private final List<ZooKeeper> clients = new ArrayList<>();

    @BeforeEach
    void makeRoot() throws Exception {
        zk = signedIn();
        create("/");
    }

    @AfterEach
    void closeClients() throws InterruptedException {
        for (ZooKeeper client : clients) {
            client.close();
        }
    }

    final ZooKeeper stranger(String chroot) throws IOException {
        clients.add(new ZooKeeper("127.0.0.1:" + port(Protocol.ZOOKEEPER) + chroot, 40_000, watcher));
        return clients.getLast();
    }

    final ZooKeeper signedIn(String scheme, String credentials) throws IOException {
        ZooKeeper client = stranger(root);
        client.addAuthInfo(scheme, bytes(credentials));
        return client;
    }

    final ZooKeeper signedIn() throws IOException {
        return signedIn("roster", adminToken());
    }

    final String create(String path) throws Exception {
        return create(path, CreateMode.PERSISTENT);
    }

    final String create(String path, CreateMode mode) throws Exception {
        return zk.create(path, bytes("first"), Ids.OPEN_ACL_UNSAFE, mode);
    }

    /** Returns all that the first client is told of what has happened so far. */
    final List<String> allTold() throws InterruptedException {
        zk.sync("/", (_, _, _) -> told.add(""), null);
        List<String> all = new ArrayList<>();
        for (String next = told.take(); !next.isEmpty(); next = told.take()) {
            all.add(next);
        }
        return all;
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static void assertRefused(Code code, ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOfSatisfying(KeeperException.class,
                refusal -> assertThat(refusal.code()).isEqualTo(code));
    }
}
