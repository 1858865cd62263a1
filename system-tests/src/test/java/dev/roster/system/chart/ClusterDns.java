package dev.roster.system.chart;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The DNS server of a {@link TestBed}. Like CoreDNS with its cache, it repeats a response for {@link #TTL}, also "no
 * such name". Unlike CoreDNS it has one cache for all pods, and only A records, by UDP. Names are given without
 * {@code .cluster.local}.
 */
final class ClusterDns implements AutoCloseable {

    /** The default of CoreDNS's kubernetes plugin. Many clusters set 30 s; {@link #withhold} stands in for that. */
    private static final Duration TTL = Duration.ofSeconds(5);

    private static final String DOMAIN = ".cluster.local";
    private static final int HEADER_BYTES = 12;
    private static final short TYPE_A = 1;
    private static final short NO_ERROR = (short) 0x8580;
    private static final short NO_SUCH_NAME = (short) 0x8583;
    private static final short POINTER_TO_QUESTION = (short) 0xC00C;

    private final DatagramSocket socket;
    private final Map<String, String> records = new ConcurrentHashMap<>();
    private final Set<String> withheld = ConcurrentHashMap.newKeySet();
    private final Set<String> denials = ConcurrentHashMap.newKeySet();
    private final Map<String, Cached> cache = new HashMap<>();

    private record Cached(@Nullable String address, long expires) {}

    ClusterDns(DatagramSocket socket) {
        this.socket = socket;
        Thread.ofPlatform().daemon().name("cluster-dns").start(this::serve);
    }

    void add(String name, String address) {
        records.put(name + DOMAIN, address);
    }

    void remove(String name) {
        records.remove(name + DOMAIN);
    }

    /**
     * Reports a name as absent until it is {@linkplain #release released}, as a cache with a long time to live does.
     */
    void withhold(String name) {
        withheld.add(name + DOMAIN);
    }

    void release(String name) {
        withheld.remove(name + DOMAIN);
    }

    /** Returns whether the client at an address has got "no such name" for a name. */
    boolean hasDenied(String name, String client) {
        return denials.contains(client + " " + name + DOMAIN);
    }

    private void serve() {
        while (!socket.isClosed()) {
            try {
                DatagramPacket packet = new DatagramPacket(new byte[512], 512);
                socket.receive(packet);
                ByteBuffer response = respond(ByteBuffer.wrap(packet.getData()), packet.getAddress().getHostAddress());
                socket.send(new DatagramPacket(response.array(), response.position(), packet.getSocketAddress()));
            } catch (IOException e) {
                // The socket is closed, or the pod that asked is gone.
            }
        }
    }

    /** Turns a query into its response, in place (RFC 1035, section 4.1). */
    private ByteBuffer respond(ByteBuffer message, String client) {
        StringJoiner labels = new StringJoiner(".");
        message.position(HEADER_BYTES);
        for (int length = message.get(); length > 0; length = message.get()) {
            byte[] label = new byte[length];
            message.get(label);
            labels.add(new String(label, US_ASCII));
        }
        short type = message.getShort();
        short recordClass = message.getShort();
        String name = labels.toString().toLowerCase(Locale.ROOT);
        String address = lookUp(name);
        boolean hasRecord = address != null && type == TYPE_A;
        message.putShort(2, address == null ? NO_SUCH_NAME : NO_ERROR).putShort(6, (short) (hasRecord ? 1 : 0))
                .putInt(8, 0);
        if (address == null) {
            denials.add(client + " " + name);
        } else if (hasRecord) {
            message.putShort(POINTER_TO_QUESTION).putShort(type).putShort(recordClass).putInt((int) TTL.toSeconds())
                    .putShort((short) 4).put(Inet4Address.ofLiteral(address).getAddress());
        }
        return message;
    }

    private @Nullable String lookUp(String name) {
        long now = System.nanoTime();
        Cached cached = cache.get(name);
        if (cached == null || now - cached.expires() > 0) {
            cached = new Cached(records.get(name), now + TTL.toNanos());
            cache.put(name, cached);
        }
        return withheld.contains(name) ? null : cached.address();
    }

    @Override
    public void close() {
        socket.close();
    }
}
