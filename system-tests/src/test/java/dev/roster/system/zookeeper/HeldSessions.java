package dev.roster.system.zookeeper;

import static dev.roster.system.zookeeper.Clients.PATIENCE_SECONDS;
import static dev.roster.system.zookeeper.Clients.bytes;
import static dev.roster.system.zookeeper.Clients.instance;
import static dev.roster.system.zookeeper.Clients.next;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.security.Role;
import dev.roster.api.security.TokenRequest;
import dev.roster.test.RosterCluster;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;

/** A session at each member of a cluster, with a lock, a service and watches, all of which are to outlive the leader. */
public final class HeldSessions implements AutoCloseable {

    private final String name = "held-" + UUID.randomUUID();
    private final String signal = "/" + name;
    private final List<Holder> holders = new ArrayList<>();
    private final RosterCluster cluster;

    private record Holder(CuratorFramework client, long session, String lock, BlockingQueue<String> told) {}

    /** Offers the members in turn. The client's own provider shuffles them, so that the leader might get no session. */
    private record InTurn(List<Integer> ports, AtomicInteger turn) implements HostProvider {
        @Override
        public int size() {
            return ports.size();
        }

        @Override
        public InetSocketAddress next(long spinDelay) {
            return new InetSocketAddress("127.0.0.1", ports.get(turn.getAndIncrement() % ports.size()));
        }

        @Override
        public void onConnected() {
            // The order stays.
        }

        @Override
        public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress current) {
            return false;
        }
    }

    public HeldSessions(RosterCluster cluster, List<Integer> ports) throws Exception {
        this.cluster = cluster;
        String token = cluster.client().security().issueToken(new TokenRequest(name, Role.APPLICATION, null)).secret();
        for (int member = 0; member < ports.size(); member++) {
            InTurn members = new InTurn(ports, new AtomicInteger(member));
            hold(Clients.start(Clients.at(ports).authorization("digest", bytes("holder:" + token))
                    .zookeeperFactory((address, timeout, watcher, readOnly) -> new ZooKeeper(address, timeout, watcher,
                            readOnly, members))),
                    "at" + member);
        }
        awaitInstances(holders.size());
    }

    private void hold(CuratorFramework client, String id) throws Exception {
        String lock = signal + "-locks/" + id;
        new InterProcessMutex(client, lock).acquire();
        Clients.discovery(client).registerService(instance(name, id, 1));
        BlockingQueue<String> told = new LinkedBlockingQueue<>();
        client.checkExists().usingWatcher(telling(told, "once")).forPath(signal);
        client.watchers().add().withMode(AddWatchMode.PERSISTENT_RECURSIVE).usingWatcher(telling(told, "lasting"))
                .forPath(signal + "-tree");
        holders.add(new Holder(client, sessionOf(client), lock, told));
    }

    /** Asserts that nothing was lost. Then it ends the sessions, which has to free their locks and remove their services. */
    public void assertSurvived() throws Exception {
        CuratorFramework last = holders.getLast().client;
        last.create().idempotent().forPath(signal);
        for (Holder holder : holders) {
            assertThat(next(holder.told)).isEqualTo("once NodeCreated");
            assertThat(new InterProcessMutex(holder.client, holder.lock).acquire(0, TimeUnit.SECONDS))
                    .as("a held lock is taken").isFalse();
            assertThat(sessionOf(holder.client)).isEqualTo(holder.session);
        }
        // Only now that all are connected: a persistent watch does not tell what happened while its client was away.
        last.create().idempotent().forPath(signal + "-tree");
        for (Holder holder : holders) {
            assertThat(next(holder.told)).isEqualTo("lasting NodeCreated");
        }
        awaitInstances(holders.size());
        for (Holder holder : holders.subList(0, holders.size() - 1)) {
            holder.client.close();
            assertThat(new InterProcessMutex(last, holder.lock).acquire(PATIENCE_SECONDS, TimeUnit.SECONDS))
                    .as("a freed lock is taken").isTrue();
        }
        awaitInstances(1);
    }

    private void awaitInstances(int count) {
        await().pollInSameThread().atMost(Duration.ofSeconds(PATIENCE_SECONDS)).ignoreExceptions()
                .untilAsserted(() -> assertThat(cluster.client().registry().get(name).instances()).hasSize(count));
    }

    private static Watcher telling(BlockingQueue<String> told, String kind) {
        return event -> {
            if (event.getPath() != null) {
                told.add(kind + " " + event.getType());
            }
        };
    }

    private static long sessionOf(CuratorFramework client) throws Exception {
        return client.getZookeeperClient().getZooKeeper().getSessionId();
    }

    @Override
    public void close() {
        holders.forEach(holder -> holder.client.close());
    }
}
