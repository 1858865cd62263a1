package dev.roster.server.audit.sink;

import dev.roster.server.audit.sink.SyslogReceiver.Protocol;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Sends entries to a receiver of syslog. */
public final class SyslogSender implements Transport {

    /**
     * Limit (Security): Size of a syslog message over UDP.
     *
     * <p>What a datagram holds, with room for the headers of IPv6.
     */
    private static final int MAX_DATAGRAM_BYTES = 65_000;

    private static final int TIMEOUT_MILLIS = 5_000;

    private final SyslogReceiver receiver;
    private final SyslogFormat format;
    private final Supplier<SSLSocketFactory> tls;
    private @Nullable OutputStream output;
    private volatile @Nullable Socket plain;

    /**
     * Creates the sender, which connects on the first entry.
     *
     * @param facility 0 to 23, by which receivers sort messages
     * @param tls supplies the socket factory for each TLS connection
     */
    public SyslogSender(SyslogReceiver receiver, int facility, Supplier<SSLSocketFactory> tls) {
        this.receiver = receiver;
        this.format = new SyslogFormat(facility);
        this.tls = tls;
    }

    @Override
    public void send(AuditLine line) throws IOException {
        byte[] message = format.message(line);
        if (receiver.protocol() == Protocol.UDP) {
            sendDatagram(message);
            return;
        }
        try {
            Socket present = plain;
            OutputStream stream = output == null || present == null || present.isClosed() ? connect() : output;
            stream.write((message.length + " ").getBytes(StandardCharsets.US_ASCII));
            stream.write(message);
            stream.flush();
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private void sendDatagram(byte[] message) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.send(new DatagramPacket(message, Math.min(message.length, MAX_DATAGRAM_BYTES), address()));
        }
    }

    private InetSocketAddress address() throws UnknownHostException {
        InetSocketAddress address = new InetSocketAddress(receiver.host(), receiver.port());
        if (address.isUnresolved()) {
            throw new UnknownHostException(receiver.host());
        }
        return address;
    }

    private OutputStream connect() throws IOException {
        close();
        Socket bare = new Socket();
        plain = bare;
        bare.setKeepAlive(true);
        bare.connect(address(), TIMEOUT_MILLIS);
        Socket socket = receiver.protocol() == Protocol.TLS ? encrypted(bare) : bare;
        // Receivers send nothing, but only a read detects a closed connection; without it the next entry would be lost.
        InputStream input = socket.getInputStream();
        Thread.ofVirtual().name("audit-syslog-end").start(() -> awaitEnd(input, bare));
        OutputStream stream = new BufferedOutputStream(socket.getOutputStream(), 8192);
        output = stream;
        return stream;
    }

    private Socket encrypted(Socket bare) throws IOException {
        bare.setSoTimeout(TIMEOUT_MILLIS);
        SSLSocket socket = (SSLSocket) tls.get().createSocket(bare, receiver.host(), receiver.port(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        bare.setSoTimeout(0);
        return socket;
    }

    private static void awaitEnd(InputStream input, Socket bare) {
        try (bare) {
            byte[] ignored = new byte[512];
            while (input.read(ignored) >= 0) {
                // Syslog has no responses; discard the data.
            }
        } catch (IOException e) {
            // The connection has ended in another way.
        }
    }

    /** Closes the plain socket, since closing TLS would block on a stalled receiver. */
    @Override
    public void close() {
        Socket bare = plain;
        if (bare != null) {
            try {
                bare.close();
            } catch (IOException e) {
                // The socket is discarded anyway.
            }
        }
    }

    @Override
    public String toString() {
        return "The receiver " + receiver;
    }
}
