package dev.roster.server.config.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.fixture.MemorySecretStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** References on their way into a namespace without a secret store. */
class ImportedReferencesTest extends ImportFixture {

    @BeforeEach
    void bind() {
        publish(OTHER, "a", DocumentFormat.PROPERTIES, "p={vault}db#password");
        new MemorySecretStore().bind(local, vault, OTHER, null, "*", "*");
    }

    @Test
    void aCopyIsRejected() {
        assertThatThrownBy(() -> imports.copy(EDITOR, OTHER, SHOP, ImportOptions.DEFAULT, (_, _, _) -> {}))
                .hasMessageContaining("has no secret store");
    }

    /** An archive does not say whether the text was a reference. */
    @Test
    void anImportWarns() {
        assertThat(bring(export(OTHER), ImportOptions.DEFAULT).items())
                .anyMatch(item -> item.takenFor().contains("no secret store"));
    }
}
