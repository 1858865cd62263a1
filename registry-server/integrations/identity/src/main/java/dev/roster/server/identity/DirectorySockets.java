package dev.roster.server.identity;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Objects;
import javax.net.SocketFactory;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * The socket factory with the directory's trust settings. JNDI takes a class name, not an instance, so a process can
 * have only one.
 */
public final class DirectorySockets extends SocketFactory {
    private static volatile @Nullable SSLSocketFactory trusted;

    private DirectorySockets() {}

    static void trust(SSLSocketFactory factory) {
        trusted = factory;
    }

    /** Called by JNDI, which looks for a method of this name. */
    public static SocketFactory getDefault() {
        return new DirectorySockets();
    }

    private static SSLSocketFactory factory() {
        return Objects.requireNonNull(trusted);
    }

    @Override
    public Socket createSocket() throws IOException {
        return factory().createSocket();
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return factory().createSocket(host, port);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
        return factory().createSocket(host, port, local, localPort);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return factory().createSocket(host, port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
        return factory().createSocket(host, port, local, localPort);
    }
}
