package dev.roster.server.secretstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import dev.roster.api.secrets.StoreConnection.Type;
import dev.roster.server.config.secret.KeyWrapping.Wrapped;
import dev.roster.server.config.secret.MasterKeyUnavailableException;
import dev.roster.server.store.Value;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemoteKeyWrappingTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final byte[] CONTEXT = {1, 2, 3};
    private static final String KEY = Base64.getEncoder().encodeToString(new byte[32]);
    private static final String DECRYPTED = "{\"Plaintext\":\"%s\",\"data\":{\"plaintext\":\"%<s\"}}".formatted(KEY);
    /** The ciphertext {@code abc} in version 1 of the stored format. Never change it. */
    private static final Value GOLDEN = Value.of(HexFormat.of().parseHex("0103616263"));
    private static final Wrapped STORED = new Wrapped("transit:former:v2", GOLDEN);

    @AutoClose
    private final ScriptedStore store = new ScriptedStore();
    @AutoClose
    private final RemoteKeyWrapping keys = store.clients(MINUTE).transit(store.connection(Type.VAULT_KV), "roster",
            () -> ScriptedStore.TOKEN);

    RemoteKeyWrappingTest() throws IOException {}

    @Test
    void storedKeysAreSentAsTheyWereEncrypted() {
        store.respond(200, DECRYPTED);
        try (RemoteKeyWrapping aws = store.clients(MINUTE).awsKms(store.connection(Type.AWS_SECRETS_MANAGER),
                "alias/roster")) {
            assertThat(List.of(keys.owns(STORED.masterKey()), aws.owns("aws-kms:1234"))).containsOnly(true);
            assertThat(keys.unwrap(STORED, CONTEXT)).hasSize(32);
            assertThat(aws.unwrap(new Wrapped("aws-kms:1234", GOLDEN), CONTEXT)).hasSize(32);
        }
        assertThat(store.requests.getFirst()).contains("/v1/mount/decrypt/former ", "\"ciphertext\":\"abc\"",
                "\"associated_data\":\"AQID\"");
        assertThat(store.requests.getLast()).contains("\"CiphertextBlob\":\"abc\"",
                "\"EncryptionContext\":{\"roster:data-key\":\"AQID\"}");
    }

    @Test
    void aKeyThatWorksNeedsNoCallUntilItsNextCheckOrAFailure() {
        store.respond(200, DECRYPTED);
        keys.unwrap(STORED, CONTEXT);
        store.clock.advance(MINUTE);
        keys.maintain();

        assertThat(store.requests).hasSize(1);
        assertThat(keys.workedWithin(STORED.masterKey(), MINUTE)).isFalse();
        assertThat(keys.workedWithin(STORED.masterKey(), MINUTE.plusSeconds(1))).isTrue();
        assertThatThrownBy(keys::current).hasMessageContaining("unsuitable");
        assertThat(keys.workedWithin(STORED.masterKey(), MINUTE.plusSeconds(1))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"400, 1", "503, 3"})
    void aFailureIsRepeatedWithoutACallUntilTheNextMaintenance(int status, int attempts) {
        store.respond(status, "{}");
        for (int i = 0; i < 10; i++) {
            assertThatThrownBy(() -> keys.unwrap(STORED, CONTEXT)).isInstanceOf(MasterKeyUnavailableException.class);
        }
        assertThat(store.requests).hasSize(attempts);

        store.respond(200, DECRYPTED);
        keys.maintain();
        assertThat(keys.unwrap(STORED, CONTEXT)).hasSize(32);
    }

    @Test
    void onlySoManyCallersWaitForAServiceThatHangs() throws Exception {
        BlockingQueue<HttpExchange> waiting = new LinkedBlockingQueue<>();
        store.respond(waiting::add);
        try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            List<HttpExchange> held = new ArrayList<>();
            for (int i = 0; i < RemoteKeyWrapping.MAX_CALLS; i++) {
                callers.execute(() -> keys.unwrap(STORED, CONTEXT));
                held.add(waiting.poll(1, TimeUnit.MINUTES));
            }
            assertThatThrownBy(() -> keys.unwrap(STORED, CONTEXT)).hasMessageContaining("has yet to respond");
            for (HttpExchange exchange : held) {
                ScriptedStore.send(exchange, 200, DECRYPTED);
            }
        }
        store.respond(200, DECRYPTED);
        assertThat(keys.unwrap(STORED, CONTEXT)).hasSize(32);
    }
}
