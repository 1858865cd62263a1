package dev.roster.benchmarks.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Clients that each wait for a response and then send the next request, spread over the members. One thread serves them
 * all, since the load shares the processors with the servers. Any status but 2xx ends the run.
 *
 * @param request returns a whole HTTP/1.1 request, whose response is small
 */
public record HttpLoad(List<Integer> ports, Supplier<String> request) {
    private static final String LENGTH = "\r\nContent-Length: ";
    private static final long TIMEOUT_MILLIS = 30_000;

    public static String request(String method, String path, String headers, String json) {
        return method + " " + path + " HTTP/1.1\r\nHost: localhost\r\n" + headers + "Content-Type: application/json"
                + LENGTH + json.length() + "\r\n\r\n" + json;
    }

    /** Returns the responses per second. */
    public double run(int clients, Duration duration) throws IOException {
        return run(clients, duration, Long.MAX_VALUE);
    }

    /** Sends a number of requests, at least one for each client. Returns the responses per second. */
    public double run(int clients, long requests) throws IOException {
        return run(clients, Duration.ofDays(1), requests);
    }

    private double run(int clients, Duration duration, long requests) throws IOException {
        try (Selector selector = Selector.open()) {
            for (int i = 0; i < clients; i++) {
                SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.get(i % ports.size())))
                        .setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false)
                        .register(selector, SelectionKey.OP_READ, ByteBuffer.allocate(16 * 1024));
            }
            long began = System.nanoTime();
            for (SelectionKey client : selector.keys()) {
                send(client);
            }
            long responses = 0;
            int open = clients;
            while (open > 0) {
                if (selector.select(TIMEOUT_MILLIS) == 0) {
                    throw new IOException("no response within " + TIMEOUT_MILLIS + " ms");
                }
                for (SelectionKey client : selector.selectedKeys()) {
                    if (readResponse(client)) {
                        responses++;
                        if (responses + open <= requests && System.nanoTime() - began < duration.toNanos()) {
                            send(client);
                        } else {
                            client.channel().close();
                            open--;
                        }
                    }
                }
                selector.selectedKeys().clear();
            }
            return responses * 1e9 / (System.nanoTime() - began);
        }
    }

    private void send(SelectionKey client) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(request.get().getBytes(StandardCharsets.ISO_8859_1));
        while (bytes.hasRemaining()) {
            ((SocketChannel) client.channel()).write(bytes);
        }
    }

    /** Returns whether the response is complete. */
    private static boolean readResponse(SelectionKey client) throws IOException {
        ByteBuffer buffer = (ByteBuffer) client.attachment();
        if (((SocketChannel) client.channel()).read(buffer) < 0 || !buffer.hasRemaining()) {
            throw new IOException("the connection was closed, or the response is too large");
        }
        String text = new String(buffer.array(), buffer.arrayOffset(), buffer.position(), StandardCharsets.ISO_8859_1);
        int head = text.indexOf("\r\n\r\n");
        if (head < 0) {
            return false;
        }
        if (!text.startsWith("HTTP/1.1 2")) {
            throw new IOException(text);
        }
        int length = Math.max(text.indexOf(LENGTH), text.indexOf("\r\ncontent-length: "));
        boolean complete = length < 0
                ? text.endsWith("\r\n0\r\n\r\n")
                : text.length() - head - 4 >= Integer.parseInt(text, length + LENGTH.length(),
                        text.indexOf('\r', length + 2), 10);
        if (complete) {
            buffer.clear();
        }
        return complete;
    }
}
