package dev.roster.server.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownServiceRecordTest {

    private static final ServiceKey SERVICE = new ServiceKey(NamespaceName.DEFAULT, new ServiceName("a--b"));

    /** Samples of both stored formats. */
    @ParameterizedTest
    @CsvSource({"01,", "020461404062,a@@b"})
    void readsAndWritesTheStoredBytes(String hex, @Nullable String originalName) {
        try (LocalStore local = new LocalStore()) {
            local.store.commit(new Txn(List.of(), List.of(KnownServices.remember(SERVICE, originalName)), List.of()))
                    .join();

            Value stored = local.store.view().find(RegistryKeys.known(SERVICE)).orElseThrow().value();
            assertThat(HexFormat.of().formatHex(stored.toBytes())).isEqualTo(hex);
            assertThat(KnownServices.originalName(local.store.view(), SERVICE)).isEqualTo(originalName);
        }
    }
}
