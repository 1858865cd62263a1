package dev.roster.cli.takeover;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ForeignServerTest {

    @Test
    void triesOnlyReadsAtAServerThatHasFallenSilent() throws Exception {
        HttpClient client = HttpClient.newHttpClient();
        try (ServerSocket silent = new ServerSocket(0, 8, InetAddress.getByName("127.0.0.1"))) {
            ForeignServer server = new ForeignServer(client, "--from",
                    URI.create("http://127.0.0.1:" + silent.getLocalPort()), null, Duration.ofMillis(50));

            assertThatThrownBy(() -> server.ifPresent("PUT", "/apps/ORDERS/1"))
                    .hasMessageContaining("does not respond");
            assertThatThrownBy(() -> server.ifPresent("PUT", "/apps/ORDERS/2")).hasMessageStartingWith("not sent");
            assertThatThrownBy(() -> server.get("/apps/")).hasMessageContaining("does not respond");
        }
    }
}
