package dev.roster.server.store.raft.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A TCP relay on loopback whose connections can fall silent without being closed, like those of a node that lost power.
 * Unlike such a node it still acknowledges segments, and its successor has the same address.
 */
final class VanishingNode implements AutoCloseable {

    private final ServerSocket listener;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Set<Socket> callers = ConcurrentHashMap.newKeySet();
    private final Set<Socket> silent = ConcurrentHashMap.newKeySet();
    private volatile boolean down;

    VanishingNode(int port, int target) throws IOException {
        listener = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        Thread.startVirtualThread(() -> accept(target));
    }

    /** Silences all connections, also new ones until {@link #replace}. */
    void vanish() {
        down = true;
        silent.addAll(callers);
    }

    /** Relays new connections again. */
    void replace() {
        down = false;
    }

    /** Returns how many connections the callers have not closed. */
    int connections() {
        return callers.size();
    }

    private void accept(int target) {
        try {
            while (true) {
                Socket caller = listener.accept();
                Socket member = new Socket(InetAddress.getLoopbackAddress(), target);
                sockets.add(caller);
                sockets.add(member);
                callers.add(caller);
                if (down) {
                    silent.add(caller);
                }
                Thread.startVirtualThread(() -> relay(caller, member, caller));
                Thread.startVirtualThread(() -> relay(member, caller, caller));
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private void relay(Socket from, Socket to, Socket caller) {
        byte[] buffer = new byte[8192];
        try {
            int length;
            while ((length = from.getInputStream().read(buffer)) >= 0) {
                if (!silent.contains(caller)) {
                    to.getOutputStream().write(buffer, 0, length);
                }
            }
        } catch (IOException reset) {
            // Ends the connection as well.
        }
        callers.remove(from);
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
