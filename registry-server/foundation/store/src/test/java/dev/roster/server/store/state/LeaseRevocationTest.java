package dev.roster.server.store.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.Command.RevokeLeases;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Lease;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Revision;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members may differ in whether they sort a lease's keys or scan for them, so both must give the same result. */
class LeaseRevocationTest extends KeySpaceFixture {

    @ParameterizedTest
    @ValueSource(ints = {2, 1000})
    void deletesItsOwnKeysInOrder(int otherKeys) {
        LeaseId other = new LeaseId(8);
        grant(LEASE);
        grant(other);
        String prefix = Lease.INSTANCE_PREFIX.utf8();
        IntStream.range(0, otherKeys).forEach(i -> commit(put(prefix + "b" + i, "v", other)));
        List.of("c", "moved", "a", "deleted", "b").forEach(name -> commit(put(prefix + name, "v", LEASE)));
        Revision before = commit(put(prefix + "moved", "v", other), delete(prefix + "deleted")).revision();

        apply(new RevokeLeases(List.of(LEASE)));

        List<KeyEvent> events = new ArrayList<>();
        space.view().changes(KeyRange.ALL, before, (_, changes) -> events.addAll(changes));
        assertThat(events).map(event -> event.key().utf8()).containsExactly(prefix + "a", prefix + "b", prefix + "c");
        assertThat(space.view().revision()).isEqualTo(before.next());
        assertThat(space.leaseWeight()).isEqualTo(otherKeys + 1);
        commit(put(prefix + "a", "again", other));
        assertThat(space.keysOf(other)).hasSize(otherKeys + 2);
    }
}
