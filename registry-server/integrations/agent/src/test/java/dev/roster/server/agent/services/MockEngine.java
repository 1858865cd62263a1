package dev.roster.server.agent.services;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.URLDecoder;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Stands in for Docker on a Unix socket, with {@code SystemPing}, {@code SystemEvents} and {@code ContainerList} of the Engine API. */
final class MockEngine implements AutoCloseable {
    final List<String> requests = new CopyOnWriteArrayList<>();
    final List<SocketChannel> streams = new CopyOnWriteArrayList<>();
    volatile String containers = "[]";

    private final Path socket;
    private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);

    MockEngine(Path socket) throws IOException {
        this.socket = socket;
        server.bind(UnixDomainSocketAddress.of(socket));
        Thread.startVirtualThread(() -> {
            while (server.isOpen()) {
                try {
                    serve(server.accept());
                } catch (IOException e) {
                    // The client has gone, or the engine is closed.
                }
            }
        });
    }

    private void serve(SocketChannel client) throws IOException {
        List<String> head = new BufferedReader(Channels.newReader(client, UTF_8)).lines()
                .takeWhile(line -> !line.isEmpty()).toList();
        String request = head.isEmpty() ? "" : URLDecoder.decode(head.getFirst(), UTF_8);
        requests.add(request);
        String start = "HTTP/1.1 200 OK\r\nApi-Version: 1.47\r\nContent-Type: application/json\r\nTransfer-Encoding: chunked\r\n";
        if (request.startsWith("GET /v1.47/events?")) {
            write(client, start + "\r\n");
            streams.add(client);
            return;
        }
        try (client) {
            write(client, start + "Connection: close\r\n\r\n"
                    + chunk(request.startsWith("GET /v1.47/containers/json?") ? containers : "OK") + chunk(""));
        }
    }

    void event(String action) throws IOException {
        for (SocketChannel stream : streams) {
            write(stream, chunk("{\"Type\":\"container\",\"Action\":\"" + action
                    + "\",\"Actor\":{\"ID\":\"8dfa\",\"Attributes\":{}},\"time\":1}\n"));
        }
    }

    private static String chunk(String text) {
        return Integer.toHexString(text.getBytes(UTF_8).length) + "\r\n" + text + "\r\n";
    }

    private static void write(SocketChannel client, String text) throws IOException {
        client.write(UTF_8.encode(text));
    }

    @Override
    public void close() throws IOException {
        server.close();
        Files.delete(socket);
        for (SocketChannel stream : streams) {
            stream.close();
        }
    }
}
