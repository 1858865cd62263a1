package dev.roster.server.store.raft.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Ports on loopback that nobody listens on. They are below those that operating systems take for outgoing connections, so that
 * they are still free when a member is started again; none is given twice.
 */
public final class FreePorts {

    /** Each of the three JVMs that run tests side by side has a range of its own. */
    private static final int FIRST = 20_000 + Integer.getInteger("roster.test.jvm", 1) % 3 * 4_000;
    private static final int LAST = FIRST + 4_000;
    private static final Set<Integer> GIVEN = ConcurrentHashMap.newKeySet();

    private FreePorts() {}

    /** Returns one. */
    public static int next() {
        return ThreadLocalRandom.current().ints(FIRST, LAST).filter(FreePorts::isFree).filter(GIVEN::add).findFirst()
                .orElseThrow();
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
