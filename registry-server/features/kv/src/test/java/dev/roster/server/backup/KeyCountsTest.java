package dev.roster.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.kv.Tree;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyCountsTest {

    @Test
    void countsKeysOfClientsButNotWhatTreesNote() {
        Tree tree = Tree.keys(NamespaceName.DEFAULT);
        try (LocalStore local = new LocalStore()) {
            for (Key key : List.of(tree.stored(Key.of("a")), tree.stored(Key.of("!/b")), tree.own("compacted"),
                    tree.own("lease/1"))) {
                Outcome.await(local.store.commit(Txn.of(new PutKey(key, Value.EMPTY))));
            }

            assertThat(KeyCounts.of(local.store.view(), "admin").keys()).isEqualTo(2);
        }
    }
}
