package dev.roster.server.protocol.port;

import io.grpc.Server;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A port that has been opened. Thread-safe. */
interface Listening {

    /** Accepts no new connections, and closes each open one once its requests in progress are done. */
    void stop();

    /** Waits until a stop has ended all connections and freed the port, or the time is over. */
    void awaitStop(Duration patience) throws InterruptedException;

    /** Two ports of one protocol. */
    record Pair(Listening first, Listening second) implements Listening {
        @Override
        public void stop() {
            first.stop();
            second.stop();
        }

        @Override
        public void awaitStop(Duration patience) throws InterruptedException {
            first.awaitStop(patience);
            second.awaitStop(patience);
        }
    }

    /** A port of gRPC and HTTP. */
    record ForCalls(Server server) implements Listening {

        @Override
        public void stop() {
            server.shutdown();
        }

        @Override
        public void awaitStop(Duration patience) throws InterruptedException {
            server.awaitTermination(patience.toMillis(), TimeUnit.MILLISECONDS);
        }
    }
}
