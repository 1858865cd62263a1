package dev.roster.server.secretstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.secrets.StoreConnection.Type;
import dev.roster.api.secrets.StoreFailure.Cause;
import dev.roster.server.config.reference.StoreClient;
import dev.roster.server.config.reference.StoreReadException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Unusual responses. {@code VaultClientIT} and {@code AwsClientIT} have the usual ones. */
class StoreClientsTest {
    @AutoClose
    private final ScriptedStore store = new ScriptedStore();
    private Duration timeout = Duration.ofMinutes(1);

    StoreClientsTest() throws IOException {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            VAULT_KV            | 200 | <html>sesame                                                     | INVALID
            VAULT_KV            | 200 | {"data":{"password":"sesame"}}                                   | INVALID
            VAULT_KV            | 404 | <html>                                                           | INVALID
            VAULT_KV            | 429 | {"errors":[{}]}                                                  | UNREACHABLE
            VAULT_KV            | 503 | {"errors":["no route for token-of-the-test"]}                    | UNREACHABLE
            VAULT_DATABASE      | 200 | {"data":{"username":"a","rsa_private_key":"sesame"}}             | INVALID
            AWS_SECRETS_MANAGER | 200 | ["sesame"]                                                       | INVALID
            AWS_SECRETS_MANAGER | 400 | {"__type":"AccessDeniedException","Message":"token-of-the-test"} | DENIED
            AWS_SECRETS_MANAGER | 400 | {"__type":"DecryptionFailure"}                                   | DENIED
            AWS_SECRETS_MANAGER | 400 | {"__type":"com.amazon.coral.service#ExpiredTokenException"}      | UNAUTHENTICATED
            AWS_SECRETS_MANAGER | 400 | {"__type":"InvalidSignatureException","message":"sesame"}        | UNAUTHENTICATED
            AWS_SECRETS_MANAGER | 400 | {"__type":"ThrottlingException"}                                 | UNREACHABLE
            """)
    void namesTheCauseAndNoSecret(Type type, int status, String body, Cause cause) {
        store.respond(status, body);

        assertFails(type, cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            VAULT_KV            | 412 | {"errors":["required index state not present"]}
            VAULT_KV            | 429 | {}
            VAULT_KV            | 502 | <html>
            AWS_SECRETS_MANAGER | 400 | {"__type":"ThrottlingException"}
            AWS_SECRETS_MANAGER | 500 | {"__type":"InternalServiceError"}
            AWS_SECRETS_MANAGER | 0   | a closed connection
            """)
    void retriesAPassingFailureTwice(Type type, int status, String body) {
        store.respond(exchange -> {
            if (store.requests.size() > 2) {
                ScriptedStore.send(exchange, 200, """
                        {"SecretString":"{\\"a\\":\\"b\\"}","data":{"data":{"a":"b"}}}""");
            } else if (status > 0) {
                ScriptedStore.send(exchange, status, body);
            }
            exchange.close();
        });

        assertThat(read(type, ScriptedStore.TOKEN).fields()).containsEntry("a", "b");
    }

    @Test
    void aStaticRoleHasOnlyItsAccount() {
        store.respond(exchange -> ScriptedStore.send(exchange, 200, """
                {"data":{"username":"%s","password":"sesame","ttl":7,"rotation_period":60,
                 "last_vault_rotation":"2027-01-02T05:04:05.123456789+02:00"}}"""
                .formatted(exchange.getRequestHeaders().getFirst("X-Vault-Namespace"))));

        assertThat(read(Type.VAULT_DATABASE, ScriptedStore.TOKEN))
                .isEqualTo(new StoreClient.Secret(Map.of("username", "team", "password", "sesame"),
                        Duration.ofSeconds(7), Instant.parse("2027-01-02T03:04:05.123456789Z")));
        assertThat(store.requests).containsExactly("/v1/mount/static-creds/db ");
    }

    @ParameterizedTest
    @EnumSource
    void followsNoRedirect(Type type) {
        store.respond(exchange -> {
            exchange.getResponseHeaders().set("Location", "/elsewhere");
            ScriptedStore.send(exchange, 307, "");
        });

        assertFails(type, Cause.UNREACHABLE);
        assertThat(store.requests).hasSize(1);
    }

    @Test
    void theTimeoutCoversTheBody() {
        timeout = Duration.ofSeconds(2);
        store.respond(exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().flush();
        });

        assertFails(Type.AWS_SECRETS_MANAGER, Cause.TIMEOUT);
    }

    @Test
    void anEndlessBodyIsTooLarge() {
        store.respond(exchange -> {
            exchange.sendResponseHeaders(200, 0);
            while (true) {
                exchange.getResponseBody().write(new byte[8192]);
            }
        });

        assertFails(Type.VAULT_KV, Cause.TOO_LARGE);
    }

    @Test
    void aTokenOfTwoLinesIsNotQuoted() {
        assertThatThrownBy(() -> read(Type.VAULT_KV, "open\nsesame")).isInstanceOf(StoreReadException.class)
                .hasMessageNotContaining("sesame");
    }

    private void assertFails(Type type, Cause cause) {
        assertThatThrownBy(() -> read(type, ScriptedStore.TOKEN)).hasNoCause()
                .hasMessageNotContainingAny("sesame", ScriptedStore.TOKEN)
                .isInstanceOfSatisfying(StoreReadException.class,
                        failure -> assertThat(failure.kind()).isEqualTo(cause));
    }

    private StoreClient.Secret read(Type type, String token) {
        try (StoreClient client = store.clients(timeout).open(store.connection(type), token)) {
            return client.read("db");
        }
    }
}
