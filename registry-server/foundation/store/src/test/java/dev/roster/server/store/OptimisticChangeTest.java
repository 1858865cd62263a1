package dev.roster.server.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.fixture.LocalStore;
import dev.roster.server.store.Operation.PutKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OptimisticChangeTest {
    private static final Key KEY = Key.of("count");
    private final LocalStore local = new LocalStore();

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void decidesAnewWhenSomebodyElseWasFirst() {
        List<String> seen = new ArrayList<>();

        Optional<String> done = OptimisticChange.byThePresent(local.store, view -> {
            String present = view.find(KEY).map(found -> found.value().utf8()).orElse("none");
            seen.add(present);
            if (seen.size() < 3) {
                put("other " + seen.size());
            }
            return attempt(view, present);
        });

        assertThat(done).hasValue("after other 2");
        assertThat(seen).containsExactly("none", "other 1", "other 2");
    }

    @Test
    void givesUpWhenOthersAreFirstAllTheTime() {
        List<Boolean> attempts = new ArrayList<>();

        Optional<String> done = OptimisticChange.byTheReplica(local.store, (_, isPresent) -> {
            attempts.add(isPresent);
            return Optional.empty();
        });

        assertThat(done).isEmpty();
        assertThat(attempts).hasSize(1 + OptimisticChange.MAX_ATTEMPTS).startsWith(false, true)
                .doesNotContainSequence(true, false);
    }

    private Optional<String> attempt(ReadView view, String present) {
        Compare unchanged = view.find(KEY).map(found -> Compare.modifiedAt(KEY, found.modified()))
                .orElseGet(() -> Compare.absent(KEY));
        Txn txn = Txn.when(List.of(unchanged), new PutKey(KEY, Value.of("mine")));
        return Outcome.await(local.store.commit(txn)).succeeded() ? Optional.of("after " + present) : Optional.empty();
    }

    private void put(String value) {
        Outcome.await(local.store.commit(Txn.of(new PutKey(KEY, Value.of(value)))));
    }
}
