package dev.roster.benchmarks.zookeeper;

import dev.roster.benchmarks.measure.Ports;
import dev.roster.benchmarks.measure.RatioTable.Asked;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/** Some sessions at one server, and znodes of 256 bytes that they ask about by number. */
final class ZnodeCalls implements AutoCloseable {

    static final int ZNODES = 1024;
    private static final int SESSIONS = 8;
    private static final byte[] DATA = new byte[256];

    private final ProcessHandle server;
    private final List<ZooKeeper> sessions = new ArrayList<>();
    private final LongAdder failures = new LongAdder();

    ZnodeCalls(ProcessHandle server, int port) throws IOException {
        this.server = server;
        Ports.awaitListener(port);
        for (int i = 0; i < SESSIONS; i++) {
            CompletableFuture<Boolean> connected = new CompletableFuture<>();
            sessions.add(new ZooKeeper("127.0.0.1:" + port, 40_000, event -> {
                if (event.getState() == KeeperState.SyncConnected) {
                    connected.complete(true);
                }
            }));
            connected.orTimeout(1, TimeUnit.MINUTES).join();
        }
        IntStream.range(0, ZNODES).mapToObj(i -> create(i, path(i), CreateMode.PERSISTENT)).toList()
                .forEach(CompletableFuture::join);
    }

    Asked asked(IntFunction<CompletableFuture<?>> call) {
        return new Asked(server, call);
    }

    CompletableFuture<Code> set(int znode) {
        return call(
                answer -> session(znode).setData(path(znode), DATA, -1, (code, _, _, _) -> answer.accept(code), null));
    }

    CompletableFuture<Code> get(int znode) {
        return call(
                answer -> session(znode).getData(path(znode), false, (code, _, _, _, _) -> answer.accept(code), null));
    }

    /** Two writes, as for a lock that nobody else wants. */
    CompletableFuture<Code> createAndDelete(int znode) {
        String child = path(znode) + "/holder";
        return create(znode, child, CreateMode.EPHEMERAL)
                .thenCompose(_ -> call(
                        answer -> session(znode).delete(child, -1, (code, _, _) -> answer.accept(code), null)));
    }

    private CompletableFuture<Code> create(int znode, String path, CreateMode mode) {
        return call(answer -> session(znode).create(path, DATA, Ids.OPEN_ACL_UNSAFE, mode,
                (code, _, _, _) -> answer.accept(code), null));
    }

    private CompletableFuture<Code> call(Consumer<IntConsumer> request) {
        CompletableFuture<Code> answer = new CompletableFuture<>();
        request.accept(code -> {
            if (code == Code.OK.intValue()) {
                answer.complete(Code.OK);
            } else {
                failures.increment();
                answer.completeExceptionally(KeeperException.create(Code.get(code)));
            }
        });
        return answer;
    }

    private ZooKeeper session(int znode) {
        return sessions.get(znode % SESSIONS);
    }

    private static String path(int znode) {
        return "/znode-" + znode;
    }

    @Override
    public void close() {
        try {
            for (ZooKeeper session : sessions) {
                session.close();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        if (failures.sum() > 0) {
            throw new IllegalStateException(failures.sum() + " calls have failed, so the figures do not count");
        }
    }
}
