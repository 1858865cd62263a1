package dev.roster.system.zookeeper;

import static dev.roster.system.zookeeper.Clients.bytes;
import static dev.roster.system.zookeeper.Clients.instance;
import static dev.roster.system.zookeeper.Clients.next;
import static dev.roster.system.zookeeper.Clients.text;
import static dev.roster.system.zookeeper.Clients.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.cache.ChildData;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;
import org.apache.curator.framework.recipes.cache.TreeCache;
import org.apache.curator.framework.recipes.queue.QueueBuilder;
import org.apache.curator.framework.recipes.queue.QueueConsumer;
import org.apache.curator.framework.recipes.queue.QueueSerializer;
import org.apache.curator.framework.recipes.queue.SimpleDistributedQueue;
import org.apache.curator.framework.recipes.shared.SharedCount;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** Programs with the recipes by which sessions share data. */
final class DataRecipes {

    private static final int WATCHES = 10_000;
    private static final int TOGETHER = 200;

    private DataRecipes() {}

    private record Texts(BlockingQueue<String> told) implements QueueSerializer<String>, QueueConsumer<String> {
        @Override
        public byte[] serialize(String item) {
            return bytes(item);
        }

        @Override
        public String deserialize(byte[] item) {
            return text(item);
        }

        @Override
        public void consumeMessage(String item) {
            told.add(item);
        }

        @Override
        public void stateChanged(CuratorFramework client, ConnectionState state) {
            if (!state.isConnected()) {
                told.add(state.name());
            }
        }
    }

    static void queues(Run run) throws Exception {
        Future<byte[]> taken = run.aside(new SimpleDistributedQueue(run.second, "/simple")::take);
        new SimpleDistributedQueue(run.first, "/simple").offer(bytes("only"));
        run.note("taken", text(taken.get()));

        Texts texts = new Texts(run.told);
        try (var producer = QueueBuilder.builder(run.first, null, texts, "/queue").buildQueue();
                var consumer = QueueBuilder.builder(run.second, texts, texts, "/queue").lockPath("/locks")
                        .buildQueue()) {
            producer.start();
            consumer.start();
            for (int i = 0; i < 5; i++) {
                producer.put("item " + i);
            }
            for (int i = 0; i < 5; i++) {
                run.noteTold();
            }
            run.awaitChildren("/locks", 0);
        }
    }

    static void priorityQueue(Run run) throws Exception {
        Texts texts = new Texts(run.told);
        try (var producer = QueueBuilder.builder(run.first, null, texts, "/queue").buildPriorityQueue(0);
                var consumer = QueueBuilder.builder(run.second, texts, texts, "/queue").buildPriorityQueue(0)) {
            producer.start();
            producer.put("idle", 9);
            producer.put("urgent", 1);
            run.awaitChildren("/queue", 2);
            consumer.start();
            run.noteTold();
            run.noteTold();
        }
    }

    static void counters(Run run) throws Exception {
        RetryNTimes retries = new RetryNTimes(100, 1);
        run.both(client -> {
            for (int i = 0; i < 10; i++) {
                new DistributedAtomicLong(client, "/long", retries).increment();
            }
        });
        run.note("sum", new DistributedAtomicLong(run.first, "/long", retries).get().postValue());

        try (SharedCount mine = new SharedCount(run.first, "/count", 1);
                SharedCount theirs = new SharedCount(run.second, "/count", 2)) {
            mine.start();
            theirs.start();
            var seen = theirs.getVersionedValue();
            run.note("seed", seen.getValue());
            mine.setCount(7);
            until(() -> theirs.getCount() == 7);
            run.note("set from an old value", theirs.trySetCount(seen, 8));
            run.note("set from the present value", theirs.trySetCount(theirs.getVersionedValue(), 9));
            until(() -> mine.getCount() == 9);
        }
    }

    static void cache(Run run) throws Exception {
        run.first.create().forPath("/tree");
        try (CuratorCache cache = CuratorCache.build(run.second, "/tree")) {
            cache.listenable().addListener(CuratorCacheListener.builder()
                    .forAll((type, before, after) -> run.told
                            .add(type + " " + describe(before) + " to " + describe(after)))
                    .forInitialized(() -> run.told.add("initialized")).build());
            cache.start();
            changeTree(run);
        }
    }

    @SuppressWarnings("deprecation") // Spring Cloud Zookeeper uses this cache, which is made of one-time watches.
    static void treeCache(Run run) throws Exception {
        run.first.create().forPath("/tree");
        try (TreeCache cache = new TreeCache(run.second, "/tree")) {
            cache.getListenable()
                    .addListener((_, event) -> run.told.add(event.getType() + " " + describe(event.getData())));
            cache.start();
            changeTree(run);
        }
    }

    private static void changeTree(Run run) throws Exception {
        run.noteTold();
        run.noteTold();
        for (String path : List.of("/tree/branch", "/tree/branch/leaf")) {
            run.first.create().forPath(path, bytes("new"));
            run.noteTold();
            run.first.setData().forPath(path, bytes("changed"));
            run.noteTold();
        }
        run.first.delete().forPath("/tree/branch/leaf");
        run.noteTold();
    }

    static void discovery(Run run) throws Exception {
        try (var provider = Clients.discovery(run.first);
                var consumer = Clients.discovery(run.second);
                var cache = consumer.serviceCacheBuilder().name("orders").build()) {
            provider.registerService(instance("orders", "a", 80));
            cache.start();
            provider.registerService(instance("orders", "b", 81));
            until(() -> cache.getInstances().size() == 2);
            provider.updateService(instance("orders", "b", 82));
            provider.unregisterService(instance("orders", "a", 80));
            until(() -> cache.getInstances().equals(List.of(instance("orders", "b", 82))));
            run.note("names", consumer.queryForNames());
            run.note("instances", consumer.queryForInstances("orders"));
        }
    }

    static void transactions(Run run) throws Exception {
        var op = run.first.transactionOp();
        run.first.transaction()
                .forOperations(op.create().forPath("/a"), op.create().forPath("/a/gone"),
                        op.delete().forPath("/a/gone"),
                        op.create().withMode(CreateMode.EPHEMERAL_SEQUENTIAL).forPath("/a/n"),
                        op.setData().forPath("/a", bytes("set")),
                        op.check().withVersion(1).forPath("/a"))
                .forEach(result -> run.note(result.getType() + " " + result.getResultPath(),
                        describe(result.getResultStat())));
        for (CuratorOp wrong : List.of(op.check().withVersion(7).forPath("/a"), op.create().forPath("/a"),
                op.delete().forPath("/a"),
                op.setData().forPath("/none"), op.create().forPath("/a/n0000000001/child"))) {
            KeeperException refusal = catchThrowableOfType(KeeperException.class,
                    () -> run.first.transaction().forOperations(op.create().forPath("/a/b"), wrong,
                            op.setData().forPath("/a")));
            run.note(refusal.code().name(),
                    refusal.getResults().stream().map(result -> ((OpResult.ErrorResult) result).getErr()).toList());
        }
        run.note("afterwards", describe(run.second.checkExists().forPath("/a")));
    }

    /** One session watches many znodes, and each watch fires once, in the order of the writes. */
    static void manyWatches(Run run) throws Exception {
        run.first.create().forPath("/many");
        List<String> paths = IntStream.range(0, WATCHES).mapToObj(i -> "/" + run.first.getNamespace() + "/many/" + i)
                .toList();
        ZooKeeper writer = run.first.getZookeeperClient().getZooKeeper();
        ZooKeeper reader = run.second.getZookeeperClient().getZooKeeper();
        Watcher watcher = event -> run.told.add(event.getType() + " " + event.getPath());
        CountDownLatch set = new CountDownLatch(WATCHES);
        paths.forEach(path -> reader.exists(path, watcher, (_, _, _, _) -> set.countDown(), null));
        set.await();

        for (List<String> some : paths.stream().gather(Gatherers.windowFixed(TOGETHER)).toList()) {
            writer.multi(some.stream().map(path -> Op.create(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                    .toList());
        }
        writer.delete(paths.getFirst(), 0);
        reader.sync("/", (_, _, _) -> run.told.add("nothing more"), null);
        for (String path : paths) {
            assertThat(next(run.told)).isEqualTo("NodeCreated " + path);
        }
        run.noteTold();
        run.note("parent", describe(run.second.checkExists().forPath("/many")));
    }

    private static String describe(@Nullable ChildData node) {
        return node == null ? "none" : node.getPath() + "=" + text(node.getData()) + " v" + node.getStat().getVersion();
    }

    private static String describe(@Nullable Stat stat) {
        return stat == null
                ? "none"
                : "versions %d/%d/%d, %d bytes, %d children".formatted(stat.getVersion(), stat.getCversion(),
                        stat.getAversion(),
                        stat.getDataLength(), stat.getNumChildren());
    }
}
