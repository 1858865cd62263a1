package dev.roster.server.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.fixture.LocalStore;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class OwnershipTest {

    @Test
    void readsAndWritesFormat1() {
        try (LocalStore local = new LocalStore()) {
            ObjectId id = new ObjectId(Section.GROUPS, "", "ops");
            Outcome.await(local.store.commit(Txn.of(new PutKey(id.key(), Value.EMPTY))));

            new Ownership(local.store).claim(id, "helm");

            Value stored = local.store.view().find(Key.of("manifest-owners/security/group/ops")).orElseThrow().value();
            assertThat(HexFormat.of().formatHex(stored.toBytes())).isEqualTo("010468656c6d02");
            assertThat(Ownership.of(local.store.view(), id)).contains("helm");
        }
    }
}
