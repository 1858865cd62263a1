package dev.roster.server.config.changeset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class ApprovalsTest {

    @Test
    void readsEarlierAuthorsInFormat1() {
        try (LocalStore local = new LocalStore()) {
            Caller editor = Callers.of(Role.EDITOR);
            ChangeSet set = new ChangeSets(local.store, local.clock).create(editor, NamespaceName.DEFAULT,
                    new ChangeSet.About("A", null));
            Outcome.await(local.store
                    .commit(Txn.of(new Operation.PutKey(Key.of("config/changeset-authors/default/0000000000000001"),
                            Value.of(HexFormat.of().parseHex("010103626f62"))))));

            assertThat(Approvals.authors(local.store.view(), set)).containsExactlyInAnyOrder("bob", editor.name());
        }
    }
}
