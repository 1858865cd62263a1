package dev.roster.server.jetty;

import dev.roster.server.platform.FairLimit;
import java.net.InetAddress;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SocketChannel;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.util.IO;

/**
 * Keeps the last connections of a connector for addresses that have few. At its limit Jetty stops accepting, so one
 * client that opens connections and sends nothing would lock out all others, and the health probes.
 */
public final class ConnectionReserve implements SelectorManager.AcceptListener {

    /** Half of what {@link KeepAliveLimit} keeps free, so that a proxy with many streams can still make requests. */
    private static final int RESERVE_PART = 40;

    private final FairLimit<InetAddress> places;
    private final Map<SelectableChannel, InetAddress> open = new ConcurrentHashMap<>();

    public ConnectionReserve(int maxConnections) {
        int reserve = maxConnections / RESERVE_PART;
        this.places = new FairLimit<>(maxConnections - reserve, reserve);
    }

    @Override
    public void onAccepting(SelectableChannel channel) {
        if (channel instanceof SocketChannel socket) {
            InetAddress client = socket.socket().getInetAddress();
            if (places.tryTake(client, 1)) {
                open.put(channel, client);
            } else {
                IO.close(channel);
            }
        }
    }

    @Override
    public void onAcceptFailed(SelectableChannel channel, Throwable cause) {
        onClosed(channel);
    }

    @Override
    public void onClosed(SelectableChannel channel) {
        InetAddress client = open.remove(channel);
        if (client != null) {
            places.give(client, 1);
        }
    }
}
