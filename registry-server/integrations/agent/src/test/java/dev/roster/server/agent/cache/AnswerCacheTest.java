package dev.roster.server.agent.cache;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.agent.cache.AnswerCache.Kept;
import dev.roster.server.agent.cache.TokenIdentity.Slot;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AnswerCacheTest {
    private static final int ROOM = 11 * AnswerCache.ENTRY_BYTES;

    @TempDir
    Path directory;

    private final TokenIdentity ann = new TokenIdentity("Bearer rst_ann");
    private final TokenIdentity bob = new TokenIdentity("Bearer rst_bob");
    private final Slot orders = ann.slot("orders");
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private AnswerCache cache;

    @BeforeEach
    void open() throws IOException {
        cache = new AnswerCache(directory.resolve("answers"), new AnswerCache.Limits(ROOM, Duration.ofDays(1)),
                () -> now, new Random(1),
                new SimpleMeterRegistry());
    }

    private void restart() throws IOException {
        cache.close();
        open();
    }

    private Optional<String> text(Slot slot) {
        return cache.find(slot).map(kept -> UTF_8.decode(kept.content()).toString());
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("answers"))) {
            return files.toList();
        }
    }

    @Test
    void hasAnAnswerAfterARestartWithItsAgeAndOnlyForItsToken() throws IOException {
        cache.put(orders, "password=hunter2".getBytes(UTF_8), 0);
        cache.flush();
        now = now.plusSeconds(100);
        cache.confirm(orders);
        now = now.plusSeconds(7);

        restart();

        assertThat(text(new TokenIdentity("Bearer rst_ann").slot("orders"))).contains("password=hunter2");
        assertThat(cache.find(orders).map(Kept::age)).contains(Duration.ofSeconds(7));
        assertThat(text(bob.slot("orders"))).isEmpty();
        assertThat(text(new TokenIdentity("").slot("orders"))).isEmpty();
        assertThat(files().getFirst().getFileName() + Files.readString(files().getFirst(), ISO_8859_1))
                .doesNotContain("hunter2", "rst_ann", "orders");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("answers"))))
                .isEqualTo("rwx------");
    }

    @Test
    void dropsAFileThatIsTorn() throws IOException {
        cache.put(orders, new byte[100], 0);
        cache.flush();
        Files.write(files().getFirst(), new byte[20]);

        restart();

        assertThat(cache.find(orders)).isEmpty();
        cache.flush();
        assertThat(files()).isEmpty();
    }

    @Test
    void takesRoomFromWhoeverHasMost() throws IOException {
        cache.put(orders, "mine".getBytes(UTF_8), 0);
        for (int i = 0; i < 100; i++) {
            cache.put(bob.slot("flood " + i), new byte[10], 0);
        }
        cache.put(bob.slot("large"), new byte[ROOM / 2], 0);
        cache.flush();

        assertThat(text(orders)).contains("mine");
        assertThat(cache.has(bob.slot("flood 99"))).isTrue();
        assertThat(cache.has(bob.slot("flood 0"))).isFalse();
        assertThat(cache.has(bob.slot("large"))).isFalse();
        assertThat(cache.bytes()).isLessThanOrEqualTo(ROOM);
        assertThat(files()).hasSize(10);
    }

    @Test
    void endsAnswersWithTheirTokenOrTheirAge() throws IOException {
        cache.put(orders, new byte[1], 0);
        cache.put(bob.slot("orders"), new byte[1], 0);
        cache.flush();
        cache.setTerms(ann, new TokenInfo(1, now.plusSeconds(60).toEpochMilli()));
        restart();
        assertThat(cache.has(orders)).isTrue();

        now = now.plusSeconds(60);
        assertThat(cache.find(orders)).isEmpty();
        assertThat(cache.find(bob.slot("orders"))).isPresent();

        now = now.plus(Duration.ofDays(1));
        assertThat(cache.find(bob.slot("orders"))).isEmpty();
        cache.flush();
        assertThat(files()).isEmpty();
    }

    @Test
    void takesEachStepOfStreamsOnceAndNoneAfterAGap() {
        cache.put(orders, "a".getBytes(UTF_8), 10);

        cache.advance(orders, 10, 12, before -> (new String(before, UTF_8) + "b").getBytes(UTF_8));
        cache.advance(orders, 8, 12, _ -> "twice".getBytes(UTF_8));
        now = now.plusSeconds(5);
        cache.advance(orders, 15, 16, _ -> "after a gap".getBytes(UTF_8));

        assertThat(text(orders)).contains("ab");
        assertThat(cache.find(orders).map(Kept::age)).contains(Duration.ofSeconds(5));
    }

    @Test
    void servesOnWhileTheDiskFailsAndCatchesUpAfterwards() throws IOException {
        Path obstacle = Files.createDirectory(directory.resolve("answers/next"));
        cache.put(orders, "a".getBytes(UTF_8), 0);
        cache.flush();
        assertThat(cache.troubles()).singleElement().asString().contains("cannot be written");
        assertThat(text(orders)).contains("a");

        Files.delete(obstacle);
        restart();

        assertThat(text(orders)).contains("a");
    }
}
