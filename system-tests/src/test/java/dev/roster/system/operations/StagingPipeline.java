package dev.roster.system.operations;

import static org.awaitility.Awaitility.await;

import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Keeps publishing documents of 500 KB and registering instances in {@code staging}, through all members in turn. */
final class StagingPipeline implements AutoCloseable {
    private static final int ITEMS = 4;
    private static final Duration PAUSE_AFTER_REJECTION = Duration.ofMillis(200);

    private final AtomicInteger rejectedForSpace = new AtomicInteger();
    private final Thread thread;
    private volatile boolean running = true;

    StagingPipeline(ApiUser editor, List<URI> members) {
        thread = Thread.ofVirtual().name("staging").start(() -> {
            for (int n = 0; running; n++) {
                try {
                    push(editor.at(members.get(n % members.size())), n);
                } catch (UncheckedIOException e) {
                    LockSupport.parkNanos(PAUSE_AFTER_REJECTION.toNanos());
                }
            }
        });
    }

    private void push(ApiUser editor, int n) {
        String item = "namespaces/staging/configs/rules" + n % ITEMS;
        String body = "{'format': 'text', 'content': '" + n + "x".repeat(500_000) + "'}";
        long seen = editor.send("GET", item, "", 0).headers().firstValue("ETag")
                .map(tag -> Long.parseLong(tag.replaceAll("^\\D*(\\d+).*", "$1"))).orElse(0L);
        HttpResponse<String> response = editor.send("PUT", item, body, seen);
        if (response.body().contains("state-full") || response.body().contains("disk-full")) {
            rejectedForSpace.incrementAndGet();
            editor.send("PUT", "namespaces/staging/services/batch/instances/i" + n,
                    ApiUser.INSTANCE.replace("}", ", 'metadata': {'a': '" + "x".repeat(1000) + "'}}"), 0);
            LockSupport.parkNanos(PAUSE_AFTER_REJECTION.toNanos());
        }
    }

    /** Waits until it has been rejected a few more times for lack of space. */
    void awaitRejections() {
        int before = rejectedForSpace.get();
        await("staging is rejected").atMost(Duration.ofMinutes(5)).until(() -> rejectedForSpace.get() >= before + 12);
    }

    int rejections() {
        return rejectedForSpace.get();
    }

    @Override
    public void close() throws InterruptedException {
        running = false;
        thread.join();
    }
}
