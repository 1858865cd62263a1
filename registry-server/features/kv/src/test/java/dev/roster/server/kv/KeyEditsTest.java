package dev.roster.server.kv;

import static dev.roster.server.store.Outcome.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.kv.KeyException.ConditionFailedException;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StoreException.LeaseNotFoundException;
import dev.roster.server.store.Value;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class KeyEditsTest extends KeysFixture {

    private static final Key KEY = Key.of("a");

    private KeyEdits.Written write(String value, @Nullable Duration ttl, Compare... conditions) {
        return await(edits.put(ADMIN, TREE, KEY, Value.of(value), ttl, List.of(conditions)));
    }

    @Test
    void writesAndDeletesOnConditions() {
        Revision first = write("1", null, Compare.absent(KEY)).current().modified();

        assertThat(text(write("2", null, Compare.modifiedAt(KEY, first)).previous())).isEqualTo("a=1");
        assertThatThrownBy(() -> write("3", null, Compare.modifiedAt(KEY, first)))
                .isInstanceOf(ConditionFailedException.class).hasMessageEndingWith("revision 2");
        assertThatThrownBy(() -> await(edits.delete(ADMIN, TREE, KEY, List.of(Compare.valueIs(KEY, Value.of("1"))))))
                .isInstanceOf(ConditionFailedException.class);
        assertThat(text(await(edits.delete(ADMIN, TREE, KEY, List.of(Compare.valueIs(KEY, Value.of("2"))))).previous()))
                .isEqualTo("a=2");
        assertThat(await(edits.delete(ADMIN, TREE, KEY, List.of())).previous()).isNull();
    }

    @Test
    void timesToLiveThatAreReplacedOrRefusedLeaveNoLeases() {
        write("1", TTL);
        write("2", TTL);
        assertThatThrownBy(() -> write("3", TTL, Compare.absent(KEY))).isInstanceOf(ConditionFailedException.class);
        assertThat(store.leases()).hasSize(1);

        write("4", null);

        assertThat(store.leases()).isEmpty();
        assertThat(all()).containsExactly("a=4");
    }

    @Test
    void aTimeToLiveCanBeKeptAndRefreshedButNotShared() {
        LeaseId lease = write("1", TTL).current().lease();

        await(edits.putLeased(ADMIN, TREE, KEY, Value.of("2"), null, List.of()));

        assertThat(await(leases.keepAlive(ADMIN, TREE, lease))).contains(TTL);
        assertThatThrownBy(() -> commit(putting("b", lease))).isInstanceOf(LeaseNotFoundException.class);
        assertThat(all()).containsExactly("a=2");
        pass(TTL);
        assertThat(all()).isEmpty();
    }

    @Test
    void aSharedLeaseStaysWhenOneOfItsKeysLeaves() {
        LeaseId lease = grant(1);
        commit(putting("a", lease), putting("b", lease));

        write("1", null);

        assertThat(all()).containsExactly("a=1", "b=");
    }

    @Test
    void membersThatAppendAtOnceGetKeysInTheOrderOfTheirRevisions() {
        List<KeyEdits> members = List.of(edits, new KeyEdits(store, keys, leases), new KeyEdits(store, keys, leases));
        put("a00000000000000000001", "in the way");

        hold();
        var appended = IntStream.range(0, 150)
                .mapToObj(i -> members.get(i % 3).append(ADMIN, TREE, KEY, Value.EMPTY, null)).toList();
        release();

        List<Key> created = appended.stream().map(one -> await(one).current())
                .sorted(Comparator.comparing(KeyValue::created)).map(KeyValue::key).toList();
        assertThat(created).isSorted();
        assertThat(all()).hasSize(151).startsWith("a00000000000000000001=in the way");

        commit(new DeleteKeys(KeyRange.ALL));
        KeyEdits restarted = new KeyEdits(store, keys, leases);
        assertThat(await(restarted.append(ADMIN, TREE, KEY, Value.EMPTY, null)).current().key())
                .isGreaterThan(created.getLast());
    }
}
