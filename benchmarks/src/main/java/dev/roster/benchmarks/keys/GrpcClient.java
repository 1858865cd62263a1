package dev.roster.benchmarks.keys;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Connections to the members of a cluster, all served by the thread that uses this. */
final class GrpcClient implements Closeable {

    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(20);

    private final Selector selector = Selector.open();
    private final List<Integer> ports;
    private int connections;

    GrpcClient(List<Integer> ports) throws IOException {
        this.ports = ports;
    }

    /** Connects to the next member in turn. */
    GrpcConnection connect(String method, GrpcConnection.Listener listener) throws IOException {
        return new GrpcConnection(selector, ports.get(connections++ % ports.size()), method, listener);
    }

    void readUntil(BooleanSupplier done) throws IOException {
        try {
            while (!done.getAsBoolean()) {
                if (selector.select(GrpcClient::read, LONGEST_SILENCE.toMillis()) == 0) {
                    throw new IOException("no answer for " + LONGEST_SILENCE);
                }
            }
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void close() throws IOException {
        try (selector) {
            for (SelectionKey key : selector.keys()) {
                key.channel().close();
            }
        }
    }

    private static void read(SelectionKey key) {
        try {
            ((GrpcConnection) key.attachment()).read();
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }
}
