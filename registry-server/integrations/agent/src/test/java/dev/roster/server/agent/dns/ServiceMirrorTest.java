package dev.roster.server.agent.dns;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.roster.client.RosterClient;
import dev.roster.server.agent.cache.AnswerCache;
import dev.roster.server.agent.cache.TokenIdentity;
import dev.roster.server.fixture.MovableClock;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceMirrorTest {
    private static final Duration MAX_AGE = Duration.ofHours(1);

    private volatile int status = 200;

    @Test
    void tellsNothingThatIsTooOldOrThatItsTokenMayNoLongerRead(@TempDir Path directory) throws IOException {
        HttpServer stub = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/",
                exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(status, 0);
                        exchange.getResponseBody()
                                .write((status == 200 ? "{\"revision\":1,\"items\":[]}" : "no").getBytes(UTF_8));
                    }
                });
        stub.start();
        MovableClock clock = new MovableClock();
        MeterRegistry meters = new SimpleMeterRegistry();
        try (ServiceMirror mirror = new ServiceMirror(
                RosterClient.builder().address("http://127.0.0.1:" + stub.getAddress().getPort())
                        .retryFor(Duration.ZERO).build(),
                new Caller("dns", Role.READER, Caller.Means.NONE, "", null),
                new AnswerCache(directory, new AnswerCache.Limits(1 << 20, MAX_AGE), clock, new Random(1), meters),
                () -> new TokenIdentity(""), clock, meters)) {
            mirror.look();
            status = 503;
            clock.advance(MAX_AGE);
            mirror.look();
            assertThat(mirror.snapshot().services()).isEmpty();

            clock.advance(Duration.ofSeconds(1));
            assertThatThrownBy(mirror::snapshot).hasMessageContaining("no server has confirmed");

            status = 200;
            mirror.look();
            assertThat(mirror.snapshot().services()).isEmpty();

            status = 401;
            mirror.look();
            assertThatThrownBy(mirror::snapshot).isInstanceOf(IllegalStateException.class);
            assertThat(mirror.troubles()).singleElement().asString().contains("roster.agent.token-file");
        } finally {
            stub.stop(0);
        }
    }
}
