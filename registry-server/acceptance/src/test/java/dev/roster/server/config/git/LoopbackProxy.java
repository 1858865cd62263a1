package dev.roster.server.config.git;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * An HTTP proxy for plain requests and {@code CONNECT}. Unlike a real one it resolves no name: every connection goes to
 * one port on loopback.
 */
final class LoopbackProxy implements AutoCloseable {
    /** The first request line of each connection. */
    final List<String> requests = new CopyOnWriteArrayList<>();
    volatile int targetPort;
    /** The status with which to deny every request, such as {@code 403 Forbidden}; null to forward. */
    volatile String denial;

    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final ServerSocket listener;

    LoopbackProxy() {
        try {
            listener = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        start(() -> {
            while (true) {
                Socket client = listener.accept();
                sockets.add(client);
                start(() -> serve(client));
            }
        });
    }

    int port() {
        return listener.getLocalPort();
    }

    private void serve(Socket client) throws IOException {
        try (client) {
            String head = head(client.getInputStream());
            requests.add(head.lines().findFirst().orElseThrow());
            if (denial != null) {
                write(client, "HTTP/1.1 " + denial + "\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
                return;
            }
            try (Socket target = new Socket("127.0.0.1", targetPort)) {
                sockets.add(target);
                if (head.startsWith("CONNECT ")) {
                    write(client, "HTTP/1.1 200 Connection established\r\n\r\n");
                } else {
                    write(target, head);
                }
                start(() -> client.getInputStream().transferTo(target.getOutputStream()));
                target.getInputStream().transferTo(client.getOutputStream());
            }
        }
    }

    private static String head(InputStream input) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = input.read();
            if (next < 0) {
                throw new IOException("The request is incomplete");
            }
            head.append((char) next);
        }
        return head.toString();
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private interface Step {
        void run() throws IOException;
    }

    private static void start(Step step) {
        Thread.startVirtualThread(() -> {
            try {
                step.run();
            } catch (IOException e) {
                // One side has closed its socket.
            }
        });
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
