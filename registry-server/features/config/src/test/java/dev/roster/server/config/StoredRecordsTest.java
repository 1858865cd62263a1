package dev.roster.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.RestoreMark;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.time.Instant;
import java.util.HexFormat;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Guards the bytes of small records that are in the stores of others. */
class StoredRecordsTest {

    private static final Instant NOON = Instant.parse("2026-01-31T12:00:00Z");

    @AutoClose
    private final LocalStore local = new LocalStore();

    @Test
    void readsTheRestoreMarkInFormats1And2() {
        put(RestoreMark.KEY, Value.of("5f1d"));
        assertThat(RestoreMark.read(local.store.view()))
                .isEqualTo(new RestoreMark("5f1d", local.revision(), Instant.EPOCH, 0));

        Value format2 = Value.of("5f1d 2 1769860800000 2635200");
        assertThat(RestoreMark.next(local.store.view(), "5f1d", NOON, 0, NOON))
                .isEqualTo(Value.of("5f1d 2 1769860800000 2635200000"));
        put(RestoreMark.KEY, format2);
        assertThat(RestoreMark.read(local.store.view()))
                .isEqualTo(new RestoreMark("5f1d", local.revision(), NOON, 2_635_200));
    }

    @Test
    void readsGitOverridesInFormat1() {
        put(Key.of("config/git/overrides/default"),
                Value.of(HexFormat.of().parseHex("01010169016603616e6e010377687980bbef970d00")));

        assertThat(GitOverrides.read(local.store.view(), NamespaceName.DEFAULT).flags())
                .containsExactly(new GitOverrides.Disabled(new ItemName("i"), "f", "ann", "why", NOON));
    }

    private void put(Key key, Value value) {
        Outcome.await(local.store.commit(Txn.of(new Operation.PutKey(key, value))));
    }
}
