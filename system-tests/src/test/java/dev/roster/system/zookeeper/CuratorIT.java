package dev.roster.system.zookeeper;

import static dev.roster.system.zookeeper.Clients.instance;
import static dev.roster.system.zookeeper.Clients.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.cloud.SharedRoster;
import java.io.File;
import java.net.InetSocketAddress;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each program runs against ZooKeeper's own server, in this JVM, and against Roster. */
@ExtendWith(SharedRoster.Resolver.class)
@Timeout(2 * Clients.PATIENCE_SECONDS)
@Tag("compat")
class CuratorIT {

    private static SharedRoster roster;

    @AutoClose("shutdown")
    private static ServerCnxnFactory original;

    enum Program {
        MUTEX(LockRecipes::mutex), READ_WRITE_LOCK(LockRecipes::readWriteLock), SEMAPHORE(
                LockRecipes::semaphore), LEADER_LATCH(
                        LockRecipes::leaderLatch), LEADER_SELECTOR(LockRecipes::leaderSelector), BARRIERS(
                                LockRecipes::barriers), QUEUES(DataRecipes::queues), PRIORITY_QUEUE(
                                        DataRecipes::priorityQueue), COUNTERS(DataRecipes::counters), CACHE(
                                                DataRecipes::cache), TREE_CACHE(DataRecipes::treeCache), DISCOVERY(
                                                        DataRecipes::discovery), TRANSACTIONS(
                                                                DataRecipes::transactions), MANY_WATCHES(
                                                                        DataRecipes::manyWatches);

        private final ThrowingConsumer<Run> steps;

        Program(ThrowingConsumer<Run> steps) {
            this.steps = steps;
        }

        List<String> outcomesAt(int port) {
            try (Run run = new Run(port, name())) {
                steps.accept(run);
                return run.outcomes();
            }
        }
    }

    @BeforeAll
    static void start(SharedRoster shared, @TempDir File directory) throws Exception {
        roster = shared;
        Clients.hush();
        original = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 0);
        original.startup(new ZooKeeperServer(directory, directory, 2000));
    }

    @ParameterizedTest
    @EnumSource
    void hasTheSameOutcomesAsAtZooKeeper(Program program) {
        List<String> expected = program.outcomesAt(original.getLocalPort());
        System.out.println(program + " at ZooKeeper: " + expected);

        assertThat(program.outcomesAt(roster.ports().zookeeper())).isNotEmpty().containsExactlyElementsOf(expected);
    }

    @Test
    void aServiceIsInTheRegistryForAsLongAsItsSessionLives() throws Exception {
        var registry = roster.process().client().registry();
        try (CuratorFramework client = Clients.start(Clients.at(List.of(roster.ports().zookeeper())))) {
            Clients.discovery(client).registerService(instance("curated", "a", 8080));

            until(() -> registry.find("curated").isPresent());
            assertThat(registry.get("curated").instances())
                    .extracting(one -> one.id() + " " + one.host() + ":" + one.port())
                    .containsExactly("a 127.0.0.1:8080");
        }
        until(() -> registry.find("curated").isEmpty());
    }
}
