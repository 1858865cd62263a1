package dev.roster.system.chart;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Forwards connections on loopback. It can make the open ones drop all data without closing, as when the server behind
 * a load balancer loses power. Unlike then, the kernel still acknowledges packets.
 */
final class SilentProxy implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Set<Link> links = ConcurrentHashMap.newKeySet();
    private final int target;
    private volatile @Nullable SSLContext tls;

    private static final class Link {
        final Socket client;
        final Socket server;
        volatile boolean watch;
        volatile boolean silent;

        Link(Socket client, Socket server) {
            this.client = client;
            this.server = server;
        }
    }

    SilentProxy(int target) throws IOException {
        this.target = target;
        Thread.ofPlatform().daemon().start(this::accept);
    }

    String address() {
        return "https://127.0.0.1:" + listener.getLocalPort();
    }

    /** Ends TLS here, with this key and trust, so that it can recognize watches. Closes the open connections. */
    void terminateTls(SSLContext context) {
        tls = context;
        links.forEach(this::close);
    }

    void silenceAll() {
        links.forEach(link -> link.silent = true);
    }

    /** Silences the connections that have carried a watch of Kubernetes, and leaves those of the Lease alone. */
    void silenceWatches() {
        links.stream().filter(link -> link.watch).forEach(link -> link.silent = true);
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                connect(listener.accept());
            } catch (IOException _) {
                // It is closed, or the server is restarting.
            }
        }
    }

    private void connect(Socket client) throws IOException {
        try {
            SSLContext context = tls;
            Link link = context == null
                    ? new Link(client, new Socket(listener.getInetAddress(), target))
                    : new Link(context.getSocketFactory().createSocket(client, null, true),
                            context.getSocketFactory().createSocket(listener.getInetAddress(), target));
            client.setTcpNoDelay(true);
            link.server.setTcpNoDelay(true);
            links.add(link);
            Thread.ofPlatform().daemon().start(() -> pump(link, link.client, link.server));
            Thread.ofPlatform().daemon().start(() -> pump(link, link.server, link.client));
        } catch (IOException e) {
            client.close();
            throw e;
        }
    }

    private void pump(Link link, Socket from, Socket to) {
        byte[] buffer = new byte[65536];
        try {
            for (int count = from.getInputStream().read(buffer); count >= 0; count = from.getInputStream()
                    .read(buffer)) {
                if (new String(buffer, 0, Math.min(count, 1024), ISO_8859_1).contains("watch=true")) {
                    link.watch = true;
                }
                if (!link.silent) {
                    to.getOutputStream().write(buffer, 0, count);
                }
            }
        } catch (IOException _) {
            // One side has gone.
        }
        if (!link.silent) {
            close(link);
        }
    }

    private void close(Link link) {
        try (link.client; link.server) {
            links.remove(link);
        } catch (IOException _) {
            // Closed already.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        links.forEach(this::close);
    }
}
