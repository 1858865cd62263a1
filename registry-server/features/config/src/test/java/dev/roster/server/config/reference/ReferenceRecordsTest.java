package dev.roster.server.config.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.secrets.SecretStoreRequest;
import dev.roster.api.secrets.StoreConnection;
import dev.roster.api.secrets.StoreFailure;
import dev.roster.server.config.PastSecrets;
import dev.roster.server.config.changeset.SealedDrafts;
import dev.roster.server.config.secret.MarkedValues;
import dev.roster.server.config.secret.ReferenceValues;
import dev.roster.server.config.secret.SecretPlace;
import dev.roster.server.config.secret.SecretReference;
import dev.roster.server.fixture.MemorySecretStore;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Samples of the stored formats, which every later release must read. */
class ReferenceRecordsTest extends ReferenceFixture {

    private static final Instant TIME = Instant.parse("2027-01-02T03:04:05Z");

    @Test
    void binding() {
        SecretStoreRequest request = MemorySecretStore.request(StoreConnection.Type.VAULT_KV, "prod/", "orders",
                "db/*");
        StoreBinding binding = new StoreBinding(HERE, "vault", 2, TIME, StoreSettings.connection(request.connection()),
                request.access(),
                Duration.ofSeconds(30), "sealed");

        assertThat(StoreBinding.read(stored("config/secret-store/default/vault", binding.toValue(),
                "AQTKpMOzDQAIVkFVTFRfS1YBEmh0dHA6Ly8xMjcuMC4wLjE6MQAFVE9LRU4AAAABBnNlY3JldAABBXByb2QvAQEGb3JkZXJzAQRkYi8qPAAGc2VhbGVk")))
                .isEqualTo(binding);
    }

    @Test
    void state() {
        StoreState state = new StoreState(HERE, "vault", TIME,
                Map.of("{vault}db#key", new StoreFailure(StoreFailure.Cause.SEALED, "why", TIME)));
        String format1 = "Acqkw7MNAAENe3ZhdWx0fWRiI2tleQZTRUFMRUQDd2h5yqTDsw0A";

        assertThat(StoreState.read(stored("config/secret-store-state/default/vault",
                Value.of(Base64.getDecoder().decode(format1)), format1))).isEqualTo(state);

        StoreState second = new StoreState(HERE, "vault", TIME, state.failures(),
                Map.of("{vault}db#key", Instant.EPOCH));
        assertThat(StoreState.read(stored("config/secret-store-state/default/vault", second.toValue(),
                "Asqkw7MNAAENe3ZhdWx0fWRiI2tleQZTRUFMRUQDd2h5yqTDsw0AAQAA"))).isEqualTo(second);
    }

    @Test
    void values() {
        ReferenceValues values = new ReferenceValues(ORDERS.secretPlace(), 7,
                List.of(new ReferenceValues.Entry(new SecretReference("vault", "db", "key"), ReferenceValues.Use.STAGED,
                        TIME, 2, TIME)),
                "sealed");

        assertThat(ReferenceValues.read(stored("config/references/default/orders", values.toValue(),
                "AQ4BBXZhdWx0AmRiA2tleQZTVEFHRUTKpMOzDQAEAcqkw7MNAAZzZWFsZWQ="))).isEqualTo(values);
    }

    @Test
    void ownSecret() {
        SecretName name = SecretName.of(HERE, "orders/db");
        OwnSecret secret = new OwnSecret(name, 2, TIME, "ann", List.of("key"), true, List.of("billing-*"), "sealed");
        assertThat(OwnSecret.read(stored("config/own-secret/default/orders/db", secret.toValue(),
                "AQTKpMOzDQADYW5uAQNrZXkBAQliaWxsaW5nLSoGc2VhbGVk"))).isEqualTo(secret);

        String sealed = new OwnSecret.Values(Map.of("key", "new"), Map.of("key", "old"))
                .seal(vault, local.store.view(), name).content();
        assertThat(vault.openBytes(new SecretPlace(HERE, "(secret orders/db)"), sealed)).asString()
                .isEqualTo("\1\1\3key\3new\1\3key\3old");
    }

    @Test
    void markedValues() {
        publish("pin=plain");
        publish("pin={secret}plain");
        assertThat(local.store.view().find(Key.of("config/marking/default/orders/2"))).isPresent();
        new PastSecrets(local.store, vault, new SealedDrafts()).round();

        MarkedValues marked = MarkedValues.of(local.store.view(), ORDERS.secretPlace());
        assertThat(vault.openBytes(new SecretPlace(HERE, "orders (marked)"), marked.sealed())).asString()
                .isEqualTo("\1\1\3pin\5plain\4");
        stored("config/marked/default/orders", Value.of(Base64.getDecoder().decode("AQQGc2VhbGVk")), "AQQGc2VhbGVk");
        assertThat(MarkedValues.of(local.store.view(), ORDERS.secretPlace()))
                .isEqualTo(new MarkedValues(ORDERS.secretPlace(), 2, "sealed"));
    }

    @Test
    void expiry() {
        CredentialExpiry expiry = new CredentialExpiry(HERE, "vault", 2, TIME, Instant.EPOCH);

        assertThat(CredentialExpiry.read(stored("config/secret-store-expiry/default/vault", expiry.toValue(),
                "AQTKpMOzDQAAAA=="))).isEqualTo(expiry);
    }

    @Test
    void newestVersion() {
        SecretVersions.Newest newest = new SecretVersions.Newest("s", TIME, Instant.EPOCH, TIME);

        assertThat(SecretVersions.Newest.read(stored("config/secret-store-versions/default/vault/db", newest.toValue(),
                "AQFzyqTDsw0AAAAByqTDsw0A"))).isEqualTo(newest);
    }

    @Test
    void encryptedParts() {
        publish("a={vault}orders/db#username");
        ReadView view = local.store.view();

        assertThat(vault.openBytes(new SecretPlace(HERE, "orders (references)"),
                ReferenceValues.of(view, ORDERS.secretPlace()).sealed()))
                .asString().isEqualTo("\1\1\31{vault}orders/db#username\2u1");
        assertThat(vault.openBytes(new SecretPlace(HERE, "(secret store vault)"),
                StoreBinding.find(view, HERE, "vault").orElseThrow().sealed()))
                .asString().isEqualTo("the-store-token");
    }

    private KeyValue stored(String key, Value written, String sample) {
        assertThat(Base64.getEncoder().encodeToString(written.toBytes())).isEqualTo(sample);
        Outcome.await(local.store.commit(Txn.when(List.of(), new PutKey(Key.of(key), written))));
        return local.store.view().find(Key.of(key)).orElseThrow();
    }
}
