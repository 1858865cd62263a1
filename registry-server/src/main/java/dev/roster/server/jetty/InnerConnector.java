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
 * A way into the web server through memory that behaves like a socket: a sender goes on while the other end works, and waits when
 * that is far behind.
 *
 * <p>Jetty's own has no bound, and may handle a request on the thread that sends it. A handler then waits for the rest of a body that
 * only its own thread could send.
 */
final class InnerConnector extends MemoryConnector {

    /** What may be under way in one direction: more than any answer that a page is made from. */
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
