package dev.roster.server.config.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.secrets.StoreFailure.Cause;
import dev.roster.server.backup.BackupFile;
import dev.roster.server.backup.Restoration;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.Release;
import dev.roster.server.config.RolloutPolicy;
import dev.roster.server.config.SecretForm;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.KeyRotation;
import dev.roster.server.config.secret.ReferenceValues;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.fixture.Restores;
import dev.roster.server.store.DataVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReferenceRestoreTest extends ReferenceFixture {

    /** The file stays as it is. {@code -Droster.stored.record=true} wrote it. */
    private static final String SAMPLE = "/released/references-data-version-7.roster";
    private static final List<RolloutPolicy.Step> PLAN = List.of(new RolloutPolicy.Step(10, Duration.ofMinutes(2)));

    @TempDir
    private Path directory;

    @Test
    void aRestoreKeepsNewerValuesEvenIfTheirDataKeyIsNotInTheBackup() throws IOException {
        publish(LOGIN);
        long revision = local.revision();
        byte[] backup = backup();
        rotateAndPoll(2);
        Release running = shown(ORDERS, SecretForm.PLAIN);
        publish(LOGIN + "mistake=1");
        KeyRotation keys = new KeyRotation(local.store, vault, wrapping,
                List.of(new SealedBindings(), new ReferenceValues.Records()), local.clock);
        keys.rotate(ADMIN, HERE);
        IntStream.range(0, 5).forEach(_ -> keys.round());
        remote.failure = _ -> Cause.SEALED;

        for (int time = 0; time < 2; time++) {
            assertThat(restore(backup).backupRevision()).isEqualTo(revision);
            assertThat(shown(ORDERS, SecretForm.PLAIN)).isEqualTo(running);
        }
        assertThat(new ConfigView(local.store.view()).currentSince(ORDERS).orElseThrow()).as("the key of caches")
                .isGreaterThan(revision);
        SecretVault restarted = new SecretVault(local.store, wrapping, new SecureRandom(), local.clock, meters);
        assertThat(ReferenceValues.of(local.store.view(), ORDERS.secretPlace()).open(restarted))
                .containsValue("password-2");

        remote.failure = _ -> null;
        rotateAndPoll(3);
        assertThat(delivered()).isEqualTo(login(3));
    }

    @ParameterizedTest
    @CsvSource({"orders*, 2", "orders-api, 1"})
    void aDeletedItemGetsTheValuesOfAnotherIfItMayReferToThem(String allowed, int generation) throws IOException {
        Release published = publish(LOGIN);
        remote.bind(local, vault, HERE, null, allowed, "orders/*");
        byte[] backup = backup();
        publish(ADMIN, item("orders-api"), DocumentFormat.PROPERTIES, LOGIN);
        releases.delete(ADMIN, ORDERS, 1L);
        local.pass(StorePoll.KEPT);
        rotateAndPoll(2);

        restore(backup);
        assertThat(delivered()).isEqualTo(login(generation));
        assertThat(shown(ORDERS, SecretForm.PLAIN).entry().contentHash().equals(published.entry().contentHash()))
                .isEqualTo(generation == 1);
    }

    @Test
    void aRestoreUndoesTheValuesOfAWrongPrefix() throws IOException {
        publish(LOGIN);
        byte[] backup = backup();
        remote.secrets.put("test/orders/db", Map.of("username", "u9", "password", "password-9"));
        remote.bind(local, vault, HERE, "test/", "orders*", "orders/*");
        poll();
        assertThat(delivered()).isEqualTo(login(9));

        restore(backup);
        assertThat(delivered()).isEqualTo(login(1));
    }

    @Test
    void readsDataVersion7WhoseValuesAreNewerThanThePresentOnes() throws IOException {
        publish(LOGIN);
        if (Boolean.getBoolean("roster.stored.record")) {
            rotateAndPoll(2);
            remote.failure = _ -> Cause.SEALED;
            poll();
            new NamespaceRules(local.store).set(ADMIN, HERE, 0,
                    new RolloutPolicy(false, 0, false, false, Duration.ofMinutes(1), PLAN, null, null, 0));
            Files.write(Path.of("src/test/resources" + SAMPLE), backup());
        }
        Path sample = Path.of("src/test/resources" + SAMPLE);
        assertThat(BackupFile.check(sample).contents().dataVersion()).isEqualTo(new DataVersion(7));
        restore(Files.readAllBytes(sample));

        assertThat(delivered()).isEqualTo(login(2));
        assertThat(causes()).containsOnly(Cause.SEALED);
        assertThat(RolloutPolicy.of(local.store.view(), HERE).defaultSteps()).isEqualTo(PLAN);
        assertThat(StoreBinding.find(local.store.view(), HERE, "vault").orElseThrow().credential(vault))
                .isEqualTo("the-store-token");
        assertThatThrownBy(() -> publish(WITH_SECRETS, ORDERS, DocumentFormat.PROPERTIES, "renamed=password-1"))
                .hasMessageContaining("in place of the reference");
        remote.failure = _ -> null;
        rotateAndPoll(3);
        assertThat(delivered()).isEqualTo(login(3));
    }

    private void rotateAndPoll(int generation) {
        rotate(generation);
        poll();
    }

    private Restores restores() {
        return new Restores(local.store, local.clock, directory, next -> {
            NewerValues values = new NewerValues(vault, next.view(), next.present());
            next.forEach(next.view(), ReferenceValues.ALL, stored -> values.of(stored, next.backupRevision()));
        });
    }

    private byte[] backup() {
        return restores().backup();
    }

    private Restoration.RestoreOutcome restore(byte[] backup) {
        return restores().restore(backup, new Restoration.Options(true, false), () -> directory);
    }
}
