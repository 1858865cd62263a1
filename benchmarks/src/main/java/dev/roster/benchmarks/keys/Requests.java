package dev.roster.benchmarks.keys;

import dev.roster.benchmarks.measure.Latencies;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Connections each of which waits for its answer, and then sends the next request of a list that goes round. */
final class Requests implements Load {

    private final GrpcClient client;
    private final List<byte[]> requests;
    private final int leastAnswerBytes;
    private final List<Caller> callers = new ArrayList<>();
    private Latencies latencies = new Latencies();
    private long end;
    private int sent;
    private int waiting;

    /**
     * Connects, and asks once by each connection.
     *
     * @param leastAnswerBytes a shorter answer lacks what was asked for, and ends the run
     */
    Requests(GrpcClient client, int connections, String method, List<byte[]> requests, int leastAnswerBytes)
            throws IOException {
        this.client = client;
        this.requests = requests;
        this.leastAnswerBytes = leastAnswerBytes;
        for (int i = 0; i < connections; i++) {
            callers.add(new Caller(method));
        }
        run(Duration.ZERO);
    }

    /** Goes on until every request of the list was answered. */
    void runThrough() throws IOException {
        while (sent < requests.size()) {
            run(Duration.ZERO);
        }
    }

    @Override
    public Latencies run(Duration duration) throws IOException {
        latencies = new Latencies();
        long began = System.nanoTime();
        end = began + duration.toNanos();
        for (Caller caller : callers) {
            caller.ask();
        }
        client.readUntil(() -> waiting == 0);
        latencies.finish(System.nanoTime() - began);
        return latencies;
    }

    private final class Caller implements GrpcConnection.Listener {

        private final GrpcConnection connection;
        private long asked;

        Caller(String method) throws IOException {
            connection = client.connect(method, this);
        }

        void ask() throws IOException {
            waiting++;
            asked = System.nanoTime();
            connection.send(requests.get(sent++ % requests.size()), true);
        }

        @Override
        public void message(ByteBuffer message) throws IOException {
            if (message.remaining() < leastAnswerBytes) {
                throw new IOException(
                        "an answer of " + message.remaining() + " bytes: expected " + leastAnswerBytes + " or more");
            }
        }

        @Override
        public void ended() throws IOException {
            long now = System.nanoTime();
            latencies.add(now - asked);
            waiting--;
            if (now < end) {
                ask();
            }
        }
    }
}
