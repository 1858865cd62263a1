package dev.roster.server.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.roster.api.federation.FollowRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpRemoteTest {
    private static final FollowRequest QUESTION = new FollowRequest("east", List.of("shop"), null, null, null);
    private static final String ANSWER = """
            {"datacenter": "west", "position": {"history": "h", "revision": 7}, "snapshot": false, "current": true,
             "waited": "PT1S", "instances": [], "items": [], "refused": [], "ofALaterVersion": 1}""";

    @AutoClose
    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final List<String> credentials = new CopyOnWriteArrayList<>();
    private final Path token;

    HttpRemoteTest(@TempDir Path folder) throws IOException {
        token = Files.writeString(folder.resolve("token"), "rst_first\n");
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private URI member(String name, int status, String body) {
        server.createContext("/" + name + "/api/v1/datacenters/changes", exchange -> {
            try (exchange) {
                credentials.add(exchange.getRequestHeaders().getFirst("Authorization"));
                exchange.getResponseHeaders().add("Location", "/good/api/v1/datacenters/changes");
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            }
        });
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/" + name);
    }

    private HttpRemote remote(URI... members) {
        return new HttpRemote(client, List.of(members), token, Duration.ofSeconds(30));
    }

    @Test
    void triesOneAddressAfterTheOtherAndStaysWithOneThatAnswers() throws Exception {
        HttpRemote remote = remote(member("a", 503, "{\"detail\": \"There is\\nno leader\"}"),
                member("b", 200, "<html>"),
                member("c", 307, ""), member("good", 200, ANSWER));

        assertThatThrownBy(() -> remote.ask(QUESTION)).hasMessageEndingWith("/a answers 503: There is no leader");
        assertThatThrownBy(() -> remote.ask(QUESTION)).hasMessageEndingWith("/b does not respond like a Roster server");
        assertThatThrownBy(() -> remote.ask(QUESTION)).hasMessageContaining("/a answers")
                .hasMessageEndingWith("/c answers 307");
        assertThat(remote.ask(QUESTION).position().revision()).isEqualTo(7);
        assertThat(remote.ask(QUESTION).waited()).hasSeconds(1);
    }

    @Test
    void takesAReplacedTokenAndNeverTellsWhatIsInTheFile() throws Exception {
        HttpRemote remote = remote(member("good", 200, ANSWER));
        remote.ask(QUESTION);
        Files.writeString(token, "rst_second");
        remote.ask(QUESTION);
        Files.writeString(token, "rst_third\nmore");

        assertThatThrownBy(() -> remote.ask(QUESTION))
                .hasMessage("the token file " + token + " must have a token and nothing else");
        assertThat(credentials).containsExactly("Bearer rst_first", "Bearer rst_second");
    }
}
