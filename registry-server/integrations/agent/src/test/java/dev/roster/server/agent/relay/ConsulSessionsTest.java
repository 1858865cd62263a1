package dev.roster.server.agent.relay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.agent.cache.AnswerCache;
import dev.roster.server.agent.cache.TokenIdentity;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reporters are counted and not run; {@code AgentOutagesIT} has real ones. */
class ConsulSessionsTest {

    /** The callers with a password, and the token {@code secret}. */
    private static final String FIRST_FORMAT = "[\"\",\"f6b1085ec61032aad796d4c2fa779910\"]";

    @Test
    void resumesTheReportsOfTheFirstFormat(@TempDir Path directory) throws IOException {
        AnswerCache store = new AnswerCache(directory, new AnswerCache.Limits(1 << 20, Duration.ofDays(3)),
                () -> Instant.EPOCH, new Random(1), new SimpleMeterRegistry());
        store.put(new TokenIdentity("consul").slot("sessions-1"), FIRST_FORMAT.getBytes(UTF_8), 0);
        AtomicInteger reporters = new AtomicInteger();
        ThreadFactory counting = _ -> {
            reporters.incrementAndGet();
            return new Thread(() -> {});
        };

        try (ConsulSessions sessions = new ConsulSessions(null, store, () -> "", counting)) {
            assertThat(reporters).as("with the agent's own token").hasValue(1);
            sessions.noteCaller("Bearer another");
            sessions.noteCaller("Basic YTpi");
            assertThat(reporters).hasValue(1);
            sessions.noteCaller("Bearer secret");
            assertThat(reporters).hasValue(2);
        }
    }
}
