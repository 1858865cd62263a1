package dev.roster.server.store.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TlsHandshakesTest {
    private final List<String> ran = new CopyOnWriteArrayList<>();
    private final CountDownLatch two = new CountDownLatch(2);

    @Test
    void anOverloadedMemberServesTheNewestHandshakeFirstAndDropsAbandonedOnes() throws InterruptedException {
        CountDownLatch busy = new CountDownLatch(1);
        CompletableFuture<Void> free = new CompletableFuture<>();
        TlsHandshakes.executorOf(new EmbeddedChannel()).execute(() -> {
            busy.countDown();
            free.join();
        });
        try {
            busy.await();
            handshake("oldest");
            Channel abandoned = handshake("abandoned");
            handshake("newest");
            abandoned.close().sync();
        } finally {
            free.complete(null);
        }

        two.await();
        assertThat(ran).containsExactly("newest", "oldest");
    }

    private Channel handshake(String name) {
        Channel channel = new EmbeddedChannel();
        TlsHandshakes.executorOf(channel).execute(() -> {
            ran.add(name);
            two.countDown();
        });
        return channel;
    }
}
