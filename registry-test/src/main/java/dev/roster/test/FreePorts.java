package dev.roster.test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Allocates free loopback ports. They are below the operating systems' ephemeral port range, so that they are still
 * free when a server restarts on the same port. No port is returned twice while the JVM that allocated it runs, even to
 * another JVM of the same user.
 */
public final class FreePorts {
    private static final int FIRST = 20_000;
    private static final int LAST = 32_000;
    private static final int ATTEMPTS = 1000;

    private static final Set<Integer> GIVEN = ConcurrentHashMap.newKeySet();
    private static final Random RANDOM = new Random();

    /** Has one byte for each port, whose lock reserves it. Null if the file cannot be opened. */
    private static final @Nullable AsynchronousFileChannel RESERVATIONS = openReservations();

    private FreePorts() {}

    /** Returns a port, such as for {@code roster.protocol.etcd.port}. */
    public static int next() {
        for (int i = 0; i < ATTEMPTS; i++) {
            int port = FIRST + RANDOM.nextInt(LAST - FIRST);
            if (reserve(port)) {
                return port;
            }
        }
        throw new IllegalStateException("no free port between " + FIRST + " and " + LAST + " on loopback");
    }

    /**
     * Returns a port with a second free port at an offset above it, as {@code roster.protocol.nacos.port} needs at an
     * offset of 1000.
     */
    public static int nextPair(int distance) {
        for (int i = 0; i < ATTEMPTS; i++) {
            int second = next() + distance;
            if (second < LAST && reserve(second)) {
                return second - distance;
            }
        }
        throw new IllegalStateException("no two free ports " + distance + " apart on loopback");
    }

    private static boolean reserve(int port) {
        if (!isFree(port) || !GIVEN.add(port)) {
            return false;
        }
        try {
            return RESERVATIONS == null || RESERVATIONS.tryLock(port, 1, false) != null;
        } catch (OverlappingFileLockException e) {
            // Another class loader of this JVM has it.
            return false;
        } catch (IOException e) {
            // The file system has no locks.
            return true;
        }
    }

    /** Unlike a FileChannel, it is not closed when a thread is interrupted. */
    private static @Nullable AsynchronousFileChannel openReservations() {
        try {
            return AsynchronousFileChannel.open(
                    Path.of(System.getProperty("java.io.tmpdir"),
                            "roster-test-ports-" + System.getProperty("user.name", "").hashCode()),
                    StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
        } catch (IOException e) {
            return null;
        }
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
