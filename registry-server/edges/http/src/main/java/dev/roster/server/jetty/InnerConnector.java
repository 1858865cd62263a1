package dev.roster.server.jetty;

import java.util.concurrent.ThreadFactory;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.MemoryEndPointPipe;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.MemoryConnector;
import org.eclipse.jetty.server.Server;

/**
 * An in-memory connector that behaves like a socket: the sender runs concurrently and gets backpressure.
 *
 * <p>Jetty's own is unbounded and may handle a request on the sending thread. The handler then waits for a body that
 * only its own thread could send.
 */
final class InnerConnector extends MemoryConnector {

    /** Per direction; more than any response that a console page is built from. */
    static final int MAX_PENDING_BYTES = 16 * 1024 * 1024;

    private final ThreadFactory threads = Thread.ofVirtual().name("console-", 0).inheritInheritableThreadLocals(false)
            .factory();

    InnerConnector(Server server, HttpConfiguration configuration) {
        super(server, new HttpConnectionFactory(configuration));
    }

    @Override
    public EndPoint.Pipe connect() {
        MemoryEndPointPipe pipe = InnerPipes.open(getScheduler(), getByteBufferPool(),
                task -> threads.newThread(task).start(), getLocalSocketAddress());
        pipe.setLocalEndPointMaxCapacity(MAX_PENDING_BYTES);
        pipe.setRemoteEndPointMaxCapacity(MAX_PENDING_BYTES);
        serve(pipe.getRemoteEndPoint());
        return pipe;
    }

    private void serve(EndPoint end) {
        end.setIdleTimeout(getIdleTimeout());
        Connection connection = getDefaultConnectionFactory().newConnection(this, end);
        end.setConnection(connection);
        end.onOpen();
        onEndPointOpened(end);
        connection.addEventListener(new Connection.Listener() {
            @Override
            public void onClosed(Connection closed) {
                onEndPointClosed(end);
            }
        });
        connection.onOpen();
    }
}
