package dev.roster.server.config.changeset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class DraftsTest {

    private static final Instant SAVED = Instant.ofEpochMilli(1_000);

    @Test
    void aDraftIsARepairIfAKeyInFormat1HasItsTime() {
        try (LocalStore local = new LocalStore()) {
            ItemChange publish = new ItemChange.Publish(new ItemKey(NamespaceName.DEFAULT, new ItemName("orders")),
                    new Publication(DocumentFormat.YAML, "a: 1", null), new Expectation.Absent());
            ChangeSet set = new ChangeSets(local.store, InstantSource.fixed(SAVED)).create(Callers.of(Role.EDITOR),
                    NamespaceName.DEFAULT,
                    new ChangeSet.About("A", null), List.of(publish));

            assertThat(withMark(local, set, "01d00f")).isInstanceOf(ItemChange.Repair.class);
            assertThat(withMark(local, set, "01d20f")).as("an earlier release has saved it again").isEqualTo(publish);
        }
    }

    private static ItemChange withMark(LocalStore local, ChangeSet set, String hex) {
        Outcome.await(local.store
                .commit(Txn.of(new Operation.PutKey(Key.of("config/changeset-repair/default/0000000000000001/orders"),
                        Value.of(HexFormat.of().parseHex(hex))))));
        return Drafts.change(local.store.view(), set, set.drafts().getFirst());
    }
}
