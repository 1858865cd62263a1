package dev.roster.test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Draws ports on loopback that nobody listens on. They are taken from below the range that operating systems use for outgoing
 * connections, so that they are still free when a server is started again on the same port; none is given twice by one JVM.
 */
public final class FreePorts {
    private static final int FIRST = 20_000;
    private static final int LAST = 32_000;
    private static final int ATTEMPTS = 1000;

    private static final Set<Integer> GIVEN = ConcurrentHashMap.newKeySet();
    private static final Random RANDOM = new Random();

    private FreePorts() {}

    /** Returns a port, such as for {@code roster.protocol.etcd.port}. */
    public static int next() {
        for (int i = 0; i < ATTEMPTS; i++) {
            int port = FIRST + RANDOM.nextInt(LAST - FIRST);
            if (isFree(port) && GIVEN.add(port)) {
                return port;
            }
        }
        throw new IllegalStateException("no free port between " + FIRST + " and " + LAST + " on loopback");
    }

    /** Returns a port above which another is free, as {@code roster.protocol.nacos.port} needs it at a distance of 1000. */
    public static int nextPair(int distance) {
        for (int i = 0; i < ATTEMPTS; i++) {
            int second = next() + distance;
            if (second < LAST && isFree(second) && GIVEN.add(second)) {
                return second - distance;
            }
        }
        throw new IllegalStateException("no two free ports " + distance + " apart on loopback");
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
