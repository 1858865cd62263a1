package dev.roster.server.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.nimbusds.jose.jwk.JWKSet;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An issuer that is as strict as Kubernetes: who asks has to show a token, and to name the media type of keys. */
class IssuerDocumentsTest {
    private static final String DISCOVERY = "/.well-known/openid-configuration";
    private static final String KEYS = "/openid/v1/jwks";

    @TempDir
    private Path directory;
    private HttpServer server;
    private String root;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        root = "http://127.0.0.1:" + server.getAddress().getPort();
        answer(DISCOVERY, "application/json", "{\"issuer\":\"" + root + "\",\"jwks_uri\":\"" + root + KEYS + "\"}");
        answer(KEYS, "application/jwk-set+json",
                new JWKSet(new TestProvider.Keys().present()).toPublicJWKSet().toString());
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void answer(String path, String type, String body) {
        server.createContext(path, exchange -> {
            boolean known = "Bearer secret".equals(exchange.getRequestHeaders().getFirst("Authorization"));
            boolean accepted = exchange.getRequestHeaders().getFirst("Accept").contains(type);
            send(exchange, !known ? 401 : !accepted ? 406 : 200, body);
        });
    }

    private static void send(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        try (exchange) {
            exchange.getResponseBody().write(bytes);
        }
    }

    private JWKSet fetch(@Nullable URI keys, @Nullable Path credentials) throws IOException {
        return new IssuerDocuments(new Issuer("cluster", URI.create(root), Set.of("roster"), keys, null, credentials))
                .keys();
    }

    @Test
    void readsUserInfoWithTheUsersToken() throws IOException {
        answer("/userinfo", "application/json", "{\"sub\":\"1\"}");
        IssuerDocuments documents = new IssuerDocuments(
                new Issuer("sso", URI.create(root), Set.of("roster"), null, null, null));

        assertThat(documents.userInfo(URI.create(root + "/userinfo"), "secret")).contains(Map.of("sub", "1"));
        assertThat(documents.userInfo(URI.create(root + "/userinfo"), "revoked")).isEmpty();
    }

    @Test
    void findsTheKeysAndShowsItsToken() throws IOException {
        Path token = Files.writeString(directory.resolve("token"), "secret\n");

        assertThat(fetch(null, token).size()).isEqualTo(1);
        assertThat(fetch(URI.create(root + KEYS), token).size()).isEqualTo(1);
        assertThatIOException().isThrownBy(() -> fetch(null, null)).withMessageContaining("status 401");
    }

    @Test
    void believesNoDescriptionOfAnother() throws IOException {
        Path token = Files.writeString(directory.resolve("token"), "secret");
        server.removeContext(DISCOVERY);
        answer(DISCOVERY, "application/json",
                "{\"issuer\":\"https://sso.example.org/{tenant}\",\"jwks_uri\":\"" + root + "\"}");

        assertThatIOException().isThrownBy(() -> fetch(null, token)).withMessageContaining("is about the issuer");

        server.removeContext(DISCOVERY);
        answer(DISCOVERY, "application/json",
                "{\"issuer\":\"" + root + "\",\"jwks_uri\":\"http://sso.example.org/keys\"}");

        assertThatIOException().isThrownBy(() -> fetch(null, token)).withMessageContaining("expected an https address");
    }

    @Test
    void doesNotWaitForAnAnswerThatNeverEnds() {
        server.removeContext(KEYS);
        server.createContext(KEYS, exchange -> {
            exchange.sendResponseHeaders(200, 1000);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().flush();
        });

        assertThatIOException().isThrownBy(() -> fetch(URI.create(root + KEYS), null))
                .withMessageContaining("has not responded within 3 s");
    }

    @Test
    void readsNoMoreThanItMust() throws IOException {
        Path token = Files.writeString(directory.resolve("token"), "secret");
        server.removeContext(KEYS);
        answer(KEYS, "application/jwk-set+json", "{\"keys\":[]," + " ".repeat(1024 * 1024) + "\"x\":1}");

        assertThatIOException().isThrownBy(() -> fetch(null, token));
    }
}
