package dev.roster.server.agent.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.watch.WatchRequest;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LocalStreamTest {
    private static final int ROOM = 16 << 20;

    private final Semaphore room = new Semaphore(ROOM);

    @Test
    void overlappingUpstreamsRepeatNoChange() throws Exception {
        LocalStream stream = at(2);

        feed(change(2) + change(3) + "id: 4\nevent: change\ndata: unfinished", stream);
        feed(change(3) + change(4) + "id: 4\nevent: progress\ndata: {}\n\n", stream);

        assertThat(take(stream)).isEqualTo(change(3));
        assertThat(take(stream)).isEqualTo(change(4));
        assertThat(take(stream)).contains("progress");
        assertThat(room.availablePermits()).isEqualTo(ROOM);
    }

    @Test
    void aSlowClientIsClosedAndDelaysNoOther() throws Exception {
        LocalStream slow = at(0);
        LocalStream fast = at(0);

        for (int revision = 1; revision < 200; revision++) {
            feed(change(revision), slow, fast);
            assertThat(take(fast)).isEqualTo(change(revision));
        }

        assertThat(slow.take()).isNull();
        assertThat(slow.isMergeable()).isFalse();
        assertThat(room.availablePermits()).isEqualTo(ROOM);
    }

    @Test
    void aMergedStreamStaysWhenAnotherTakesItsName() {
        LocalStream stream = new LocalStream(new WatchRequest(null, null, 3L, null, "a"), "", () -> {}, () -> {});
        stream.reached(5);
        stream.mergeAs("watch");
        assertThat(stream.describe()).isEqualTo("a;3;");

        stream.supersede();

        assertThat(stream.isMergeable()).isTrue();
        assertThat(stream.describe()).isEqualTo(";3;");
    }

    private static LocalStream at(long revision) {
        LocalStream stream = new LocalStream(new WatchRequest(null, null, null, null), "", () -> {}, () -> {});
        stream.reached(revision);
        return stream;
    }

    private static String change(int revision) {
        return "id: " + revision + "\nevent: change\ndata: " + "x".repeat(30_000) + "\n\n";
    }

    private void feed(String text, LocalStream... streams) throws Exception {
        SharedEvent.readAll(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), room,
                event -> Stream.of(streams).forEach(stream -> stream.offer(event)));
    }

    private static String take(LocalStream stream) throws InterruptedException {
        try (SharedEvent event = stream.take()) {
            return new String(event.bytes(), StandardCharsets.UTF_8);
        }
    }
}
