package dev.roster.server.config.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.config.format.DocumentFormat;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** References on their way into a namespace without a secret store. */
class ImportedReferencesTest extends ImportFixture {

    @BeforeEach
    void bind() {
        remote.secrets.put("db", Map.of("password", "a password"));
        remote.bind(local, vault, OTHER, null, "*", "*");
        publish(OTHER, "a", DocumentFormat.PROPERTIES, "p={vault}db#password");
    }

    @Test
    void aCopyIsRejected() {
        assertThatThrownBy(() -> imports.copy(EDITOR, OTHER, SHOP, ImportOptions.DEFAULT, (_, _, _) -> {}))
                .satisfies(ImportedReferencesTest::namesTheStore);
    }

    @Test
    void anImportIsRejected() {
        assertThatThrownBy(() -> bring(export(OTHER), ImportOptions.DEFAULT))
                .satisfies(ImportedReferencesTest::namesTheStore);
    }

    private static void namesTheStore(Throwable rejection) {
        assertThat(((ImportException) rejection).report().toString()).contains("has no secret store vault");
    }
}
