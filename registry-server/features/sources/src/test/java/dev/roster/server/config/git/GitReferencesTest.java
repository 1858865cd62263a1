package dev.roster.server.config.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.secrets.StoreFailure;
import dev.roster.server.config.ConfigSecrets;
import dev.roster.server.config.SecretForm;
import dev.roster.server.config.git.GitSource.Edits;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GitReferencesTest extends GitFixture {

    private static final String LOGIN = "password: '{vault}orders/db#password'\n";

    @BeforeEach
    void bind() {
        remote.secrets.put("orders/db", Map.of("password", "hunter2"));
        remote.bind(local, vault, HERE, null, "orders", "orders/*");
        set(new GitSource.Settings(new GitLocation(host.httpUrl(), "main", "", List.of()), "", List.of(), PATIENCE,
                Edits.COMMIT, false, false), KEPT);
        assertThat(push(Map.of("orders.yml", "a: 1", "billing.yml", "a: 1"))).isNull();
    }

    @Test
    void aDeniedReferenceHoldsBackOnlyItsFile() {
        assertThat(push(Map.of("orders.yml", LOGIN, "billing.yml", "a: 2\n" + LOGIN)).faults())
                .map(fault -> fault.file() + ":" + fault.line())
                .containsExactly("billing.yml:2");
        assertThat(items()).containsEntry("orders", LOGIN).containsEntry("billing", "a: 1");
    }

    @Test
    void aFileWaitsForItsStoreAndIsNotBroken() {
        remote.bind(local, vault, HERE, null, "*", "orders/*");
        remote.failure = _ -> StoreFailure.Cause.SEALED;
        assertThat(push(Map.of("orders.yml", LOGIN, "billing.yml", "a: [")).reason())
                .startsWith("1 file is broken, and 1 file waits for a secret store.");
        assertThat(push(Map.of("orders.yml", LOGIN, "billing.yml", "a: 2", "application.yml", LOGIN)).reason())
                .startsWith("2 files wait for a secret store. application.yml is shared");

        remote.failure = _ -> null;
        assertThat(member.fetch()).isNull();
        assertThat(items()).containsEntry("application", LOGIN).containsEntry("billing", "a: 2");
    }

    @Test
    void aCommitDuringAnOutageIsPublishedAfterItAndCanBeEdited() {
        remote.failure = _ -> StoreFailure.Cause.SEALED;
        assertThat(push(Map.of("orders.yml", LOGIN, "billing.yml", "a: 2"))).isNotNull();
        assertThat(items()).containsEntry("orders", "a: 1").containsEntry("billing", "a: 2");

        remote.failure = _ -> null;
        assertThat(member.fetch()).isNull();
        edit("orders", 2, LOGIN + "a: 3");
        assertThat(new ConfigSecrets(vault).show(member.releases.getRelease(ADMIN, item("orders")), SecretForm.PLAIN)
                .content())
                .isEqualTo("password: \"hunter2\"\na: 3");
    }

    @Test
    void aReadmeThatMentionsAReferenceIsNoFailure() {
        assertThat(push(Map.of("orders.yml", LOGIN, "README.md", "Write `{vault}orders/db#password`."))).isNull();
        assertThat(items()).containsEntry("orders", LOGIN);
    }
}
