package dev.roster.system.zookeeper;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.data.Stat;
import org.assertj.core.api.ThrowingConsumer;
import org.jspecify.annotations.Nullable;

/** One run of a program at one server: two sessions below a znode of their own, and what they have seen. */
final class Run implements AutoCloseable {

    final CuratorFramework first;
    final CuratorFramework second;

    /** For listeners. */
    final BlockingQueue<String> told = new LinkedBlockingQueue<>();

    private final List<String> outcomes = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    Run(int port, String namespace) {
        // Without retries, which would hide a connection that a server drops.
        var builder = Clients.at(List.of(port)).namespace(namespace).connectionTimeoutMs(40_000)
                .retryPolicy(new RetryNTimes(0, 0));
        first = Clients.start(builder);
        second = Clients.start(builder);
    }

    void note(String what, @Nullable Object outcome) {
        outcomes.add(what + ": " + outcome);
    }

    /** Waits for the next thing that a listener is told. */
    void noteTold() throws InterruptedException {
        note("told", Clients.next(told));
    }

    List<String> outcomes() {
        return outcomes;
    }

    <T> Future<T> aside(Callable<T> task) {
        return threads.submit(task);
    }

    /** Has both sessions do something at the same time. */
    void both(ThrowingConsumer<CuratorFramework> task) throws Exception {
        Future<?> other = threads.submit(() -> task.accept(second));
        task.accept(first);
        other.get();
    }

    void awaitChildren(String path, int count) {
        // An empty container may be gone.
        Clients.until(() -> count == (first.checkExists().forPath(path) instanceof Stat s ? s.getNumChildren() : 0));
    }

    @Override
    public void close() {
        // Side by side, since each sleeps for a moment.
        threads.shutdownNow();
        Stream.of(first, second).parallel().forEach(CuratorFramework::close);
    }
}
