package dev.roster.server.protocol.etcd.v3.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import dev.roster.etcd.LeaseRef;
import dev.roster.etcd.LeaseResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeepAliveStreamTest {
    private final FakeResponses client = new FakeResponses();
    private final List<CompletableFuture<Message>> asked = new ArrayList<>();
    private final KeepAliveStream stream = new KeepAliveStream(_ -> {
        asked.add(new CompletableFuture<>());
        return asked.getLast();
    }, client);

    @Test
    void answersInOrderAndEndsAfterTheLastAnswer() {
        request(2);
        stream.onLastRequest();

        answer(1);
        assertThat(client.take(LeaseResponse.class)).isEmpty();
        assertThat(client.completed).isFalse();

        answer(0);
        assertThat(client.take(LeaseResponse.class)).extracting(LeaseResponse::getID).containsExactly(0L, 1L);
        assertThat(client.completed).isTrue();
        assertThat(client.heldBytes).isZero();
    }

    @Test
    void readsNoMoreWhileTooManyWaitForTheLeader() {
        request(KeepAliveStream.MAX_PENDING);
        assertThat(stream.takesRequests()).isFalse();

        answer(0);

        assertThat(client.take(LeaseResponse.class)).hasSize(1);
        assertThat(stream.takesRequests()).isTrue();
    }

    @Test
    void doesNotWaitForTheWatchersOfOthers() {
        assertThat(client.urgent).isTrue();
    }

    @Test
    void failsRatherThanSayThatALeaseIsGone() {
        request(1);

        asked.getFirst().completeExceptionally(new IllegalStateException("no leader"));

        assertThatThrownBy(() -> client.take(LeaseResponse.class)).hasRootCauseMessage("no leader");
    }

    private void request(int count) {
        IntStream.range(0, count).forEach(id -> stream.onRequest(LeaseRef.newBuilder().setID(id).build()));
    }

    private void answer(int id) {
        asked.get(id).complete(LeaseResponse.newBuilder().setID(id).build());
    }
}
