package dev.roster.benchmarks.keys;

import dev.roster.benchmarks.etcd.Proto;
import dev.roster.benchmarks.etcd.ProtoReader;
import dev.roster.benchmarks.measure.Latencies;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * A thousand watchers of one key, on one stream for each connection as Go's client has them. Writers keep a few puts ahead of what
 * the watchers were told. The time of an event runs from the sending of its put, which the end of the value tells.
 */
final class Events implements Load {

    private static final int WATCHERS = 1000;
    private static final int PUTS_AHEAD = 8;

    /** Fields of a {@code WatchResponse}. */
    private static final int CREATED = 3;
    private static final int CANCELED = 4;
    private static final int EVENTS = 11;

    /** A member that lags would tell new watchers of puts of the run before. */
    private final String key = "watched/" + System.nanoTime();

    private final GrpcClient client;
    private final Queue<Writer> idle = new ArrayDeque<>();
    private Latencies latencies = new Latencies();
    private long end = System.nanoTime();
    private int created;
    private long untold;

    Events(GrpcClient client, int connections) throws IOException {
        this.client = client;
        byte[] create = new Proto().message(1, new Proto().text(1, key)).toBytes();
        for (int i = 0; i < connections; i++) {
            GrpcConnection stream = client.connect("Watch/Watch", new Watchers());
            for (int watcher = i; watcher < WATCHERS; watcher += connections) {
                stream.send(create, false);
            }
        }
        client.readUntil(() -> created == WATCHERS);
        for (int i = 0; i < PUTS_AHEAD; i++) {
            new Writer().put();
        }
        awaitAll();
    }

    @Override
    public Latencies run(Duration duration) throws IOException {
        latencies = new Latencies();
        long began = System.nanoTime();
        end = began + duration.toNanos();
        keepAhead(began);
        awaitAll();
        latencies.finish(System.nanoTime() - began);
        return latencies;
    }

    private void awaitAll() throws IOException {
        client.readUntil(() -> untold == 0 && idle.size() == PUTS_AHEAD);
    }

    private void keepAhead(long now) throws IOException {
        while (now < end && untold <= (PUTS_AHEAD - 1) * WATCHERS && !idle.isEmpty()) {
            idle.remove().put();
        }
    }

    private final class Writer implements GrpcConnection.Listener {

        private final GrpcConnection connection;

        Writer() throws IOException {
            connection = client.connect("KV/Put", this);
        }

        void put() throws IOException {
            untold += WATCHERS;
            ByteBuffer value = ByteBuffer.allocate(Operation.VALUE_BYTES).putLong(Operation.VALUE_BYTES - Long.BYTES,
                    System.nanoTime());
            connection.send(new Proto().text(1, key).bytes(2, value.array()).toBytes(), true);
        }

        @Override
        public void message(ByteBuffer message) {
            // It has a header and nothing else.
        }

        @Override
        public void ended() throws IOException {
            idle.add(this);
            keepAhead(System.nanoTime());
        }
    }

    private final class Watchers implements GrpcConnection.Listener {

        @Override
        @SuppressWarnings("IfChainToSwitch")
        public void message(ByteBuffer message) throws IOException {
            long now = System.nanoTime();
            while (message.hasRemaining()) {
                int field = ProtoReader.skipField(message);
                if (field == EVENTS) {
                    latencies.add(now - message.getLong(message.position() - Long.BYTES));
                    untold--;
                } else if (field == CREATED) {
                    created++;
                } else if (field == CANCELED) {
                    throw new IOException("the server has canceled a watcher");
                }
            }
            keepAhead(now);
        }

        @Override
        public void ended() throws IOException {
            throw new IOException("the server has ended a stream of watchers");
        }
    }
}
