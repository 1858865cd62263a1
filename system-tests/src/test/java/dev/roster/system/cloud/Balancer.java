package dev.roster.system.cloud;

import dev.roster.test.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** One port on loopback in front of several, for clients that know one address. Connections go to each in turn. */
final class Balancer implements AutoCloseable {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final ServerSocket server;
    private final InetAddress host;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Integer> targets;

    Balancer(List<Integer> targets) throws IOException {
        this(FreePorts.next(), LOOPBACK, targets);
    }

    /** @param host the address of the targets */
    Balancer(int port, InetAddress host, List<Integer> targets) throws IOException {
        this.server = new ServerSocket(port, 50, LOOPBACK);
        this.host = host;
        this.targets = List.copyOf(targets);
        threads.execute(this::accept);
    }

    int port() {
        return server.getLocalPort();
    }

    private void accept() {
        for (int turn = 0; !server.isClosed(); turn++) {
            try {
                connect(server.accept(), turn);
            } catch (IOException e) {
                // Closed, or the client has left.
            }
        }
    }

    private void connect(Socket near, int turn) throws IOException {
        for (int i = 0; i < targets.size(); i++) {
            try {
                Socket far = new Socket(host, targets.get((turn + i) % targets.size()));
                threads.execute(() -> carry(near, far));
                threads.execute(() -> carry(far, near));
                return;
            } catch (IOException e) {
                // It is dead: the next one.
            }
        }
        near.close();
    }

    private static void carry(Socket from, Socket to) {
        try (from; to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // One side has gone, and the other learns it by the closing.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
    }
}
