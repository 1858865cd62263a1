package dev.roster.benchmarks.instances;

import dev.roster.benchmarks.measure.Latencies;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Writes up to 200 times a second in a namespace of its own, and times each write with its retries. */
final class WriteProbe {

    private final FutureTask<Latencies> writes;
    private volatile boolean stopped;

    WriteProbe(Members members, int member) {
        writes = new FutureTask<>(() -> write(members, member));
        Thread.ofPlatform().daemon().start(writes);
    }

    private Latencies write(Members members, int member) throws InterruptedException, IOException {
        Latencies latencies = new Latencies();
        long began = System.nanoTime();
        for (int i = 0; !stopped; i++) {
            long sent = System.nanoTime();
            HttpResponse<String> response = members.put(member, "/api/v1/namespaces/probe/services/probe/instances/one",
                    "{\"host\":\"127.0.0.1\",\"port\":" + (10_000 + i % 1000) + "}");
            if (response.statusCode() / 100 != 2) {
                throw new IOException(response.body());
            }
            latencies.add(System.nanoTime() - sent);
            Thread.sleep(5);
        }
        latencies.finish(System.nanoTime() - began);
        return latencies;
    }

    /** Stops, and describes the times. */
    String finish() throws InterruptedException, ExecutionException {
        stopped = true;
        Latencies latencies = writes.get();
        return String.format(Locale.ROOT, "%,d writes, p99 %,.0f ms, longest %,.0f ms", latencies.count(),
                latencies.millis(0.99), latencies.longestMillis());
    }
}
