package dev.roster.server.api.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.security.IssuedToken;
import dev.roster.client.Credentials;
import dev.roster.client.KeyOperations;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterRejectedException;
import dev.roster.server.ServerTest;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** A namespace for each test on the shared server, and a client in it. */
@Timeout(60)
abstract class KeysOnServer extends ServerTest {
    private static final AtomicInteger NAMESPACES = new AtomicInteger();

    final String namespace = "keys-api-" + NAMESPACES.incrementAndGet();
    RosterClient client;
    KeyOperations keys;

    @BeforeEach
    void openClient() {
        client = RosterClient.builder().address("http://127.0.0.1:" + port()).namespace(namespace)
                .credentials(Credentials.user("admin", adminPassword())).requestTimeout(PATIENCE).build();
        keys = client.keys();
    }

    @AfterEach
    void closeClient() {
        client.close();
        send(at("keys?all=true").DELETE());
    }

    /** Returns a request of the admin for something in the namespace. */
    HttpRequest.Builder at(String path) {
        return asAdmin("/api/v1/namespaces/" + namespace + "/" + path);
    }

    /** Returns the keys as an application of the namespace sees them that was granted a role on some. */
    KeyOperations granted(String role, String name) {
        send(json(at("applications/app"), "PUT", "{}"));
        HttpResponse<String> grant = send(json(at("grants/application:" + namespace + ":app"), "PUT",
                "{\"grants\":[{\"role\":\"%s\",\"kind\":\"kv\",\"name\":\"%s\"}]}".formatted(role, name)));
        assertThat(grant.statusCode()).as(grant.body()).isEqualTo(200);
        String token = read(send(json(at("applications/app/tokens"), "POST", "{\"description\":\"keys\"}")),
                IssuedToken.class).secret();
        return client.as(() -> Credentials.token(token)).keys();
    }

    static void assertRefused(String code, Runnable call) {
        assertThatThrownBy(call::run).isInstanceOfSatisfying(RosterRejectedException.class,
                e -> assertThat(e.problem().code()).as(e.getMessage()).isEqualTo(code));
    }
}
