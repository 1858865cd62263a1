package dev.roster.server.audit.sink;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ServerSocketFactory;

/** A receiver of syslog by TCP on this machine. It may stop to read, end a connection, and come back on the same port. */
final class AuditReceiver implements AutoCloseable {
    final List<String> messages = new CopyOnWriteArrayList<>();
    private final List<Socket> connections = new CopyOnWriteArrayList<>();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final ServerSocket server;
    private volatile boolean reading = true;

    AuditReceiver(ServerSocketFactory factory, int port) throws IOException {
        server = factory.createServerSocket(port, 10, InetAddress.getLoopbackAddress());
        threads.add(Thread.ofVirtual().start(this::accept));
    }

    int port() {
        return server.getLocalPort();
    }

    AuditReceiver withoutReading() {
        reading = false;
        return this;
    }

    private void accept() {
        try {
            while (true) {
                Socket connection = server.accept();
                connections.add(connection);
                if (reading) {
                    threads.add(Thread.ofVirtual().start(() -> read(connection)));
                }
            }
        } catch (IOException e) {
            // Closed, which is the end of it.
        }
    }

    private void read(Socket connection) {
        try (InputStream input = connection.getInputStream()) {
            DataInputStream data = new DataInputStream(input);
            while (true) {
                int length = 0;
                for (int next = data.readUnsignedByte(); next != ' '; next = data.readUnsignedByte()) {
                    length = length * 10 + next - '0';
                }
                byte[] message = new byte[length];
                data.readFully(message);
                messages.add(new String(message, StandardCharsets.US_ASCII));
            }
        } catch (IOException e) {
            // The sender has ended, or this receiver.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (Socket connection : connections) {
            connection.close();
        }
        // A socket in which a virtual thread waits stays open until that thread has noticed.
        try {
            for (Thread thread : threads) {
                thread.join(Duration.ofSeconds(10));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
