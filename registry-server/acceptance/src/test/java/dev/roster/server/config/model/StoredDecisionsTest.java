package dev.roster.server.config.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.FlagStops;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Release;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.git.GitSource;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.history.Decision;
import dev.roster.server.history.DecisionHistory;
import dev.roster.server.store.Key;
import dev.roster.server.store.Lineage;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Samples of the stored records of stops, decisions and restores. They never change: a new format gets a new sample. */
class StoredDecisionsTest {
    private static final Instant AT = Instant.parse("2027-01-05T12:00:00Z");

    @AutoClose
    private final LocalStore local = new LocalStore();

    @Test
    void readsStopsOfFormat1() {
        ItemKey set = new ItemKey(NamespaceName.DEFAULT, new ItemName("roster.flags.orders"));
        store("config/flag-stops/default/roster.flags.orders", "010a0104626574610603616e6e80ede6b30d0000");

        assertThat(FlagStops.of(local.store.view(), set).since(0))
                .isEqualTo(Map.of("beta", new FlagStops.Stop(3, "ann", AT, false)));
    }

    @Test
    void readsDecisionsOfFormat1() {
        store("history/default/canary/orders/0000000000000007",
                "010b524f4c4c45445f4241434b03616e6e02703180ede6b30d000108546f6f20736c6f770103322e300105");

        assertThat(new DecisionHistory(NamespaceName.DEFAULT, DecisionHistory.Type.CANARY, "orders")
                .read(local.store.view()))
                .containsExactly(new Decision(Decision.Kind.ROLLED_BACK, "ann", "p1", AT, "Too slow",
                        new Decision.Step("2.0", 1, 5)));
    }

    @Test
    void readsALineageOfFormat1() {
        store("cluster/lineage", "0102036f6c64036e65770180ede6b30d00f8ede6b30d00");

        assertThat(Lineage.of(local.store.view(), null))
                .isEqualTo(new Lineage(List.of("old", "new"), List.of(new Lineage.Gap(AT, AT.plusSeconds(60)))));
    }

    @Test
    void readsABadVersionOfFormat1(@TempDir Path directory) {
        try (ConfigCenter center = new ConfigCenter(directory, GitSource.Edits.REFUSE)) {
            ItemKey item = new ItemKey(ConfigCenter.STAGE, new ItemName("orders"));
            Release last = null;
            for (String text : List.of("size: 1", "size: 0", "size: 2", "size: 0")) {
                last = center.releases.publish(ConfigCenter.ADMIN, item,
                        new Publication(DocumentFormat.YAML, text, null),
                        last == null ? new Expectation.Absent() : new Expectation.Version(last.entry().version()))
                        .release();
            }
            assertThat(center.releases.warning(last)).isEmpty();

            store(center.store, "config/bad-versions/stage/orders/0000000000000002", "01064641494c4544");

            assertThat(center.releases.warning(last))
                    .contains("This brings back size of version 2, with which requests failed");
        }
    }

    private void store(String key, String hex) {
        store(local.store, key, hex);
    }

    private static void store(Store store, String key, String hex) {
        Outcome.await(store.commit(Txn.of(new Operation.PutKey(Key.of(key), Value.of(HexFormat.of().parseHex(hex))))));
    }
}
