package dev.roster.server.store.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.Operation;
import dev.roster.server.store.StoreException.InvalidCommandException;
import dev.roster.server.store.StoreException.LeaseExistsException;
import dev.roster.server.store.StoreException.LeaseNotFoundException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.TxnLeases;
import dev.roster.server.store.Value;
import dev.roster.server.store.codec.CommandCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class TxnLeasesTest extends KeySpaceFixture {
    private static final GrantLease GRANT = new GrantLease(LEASE, Duration.ofSeconds(10));
    private static final TxnLeases GRANTING = new TxnLeases(GRANT, LeaseId.NONE, List.of());
    private static final TxnLeases RELEASING = new TxnLeases(null, LeaseId.NONE, List.of(LEASE));

    @Test
    void releasesALeaseWithItsLastInstanceAtOneRevision() {
        apply(txn(GRANTING, put("registry/a", "", LEASE), put("registry/b", "", LEASE), put("owner", "", LEASE)));
        commit(put("registry/a", "again", LEASE));
        assertThat(space.leaseWeight()).isEqualTo(2);

        apply(txn(RELEASING, delete("registry/a")));
        assertThat(keys(KeyRange.ALL)).containsExactly("owner", "registry/b");

        apply(txn(RELEASING, delete("registry/b")));
        assertThat(keys(KeyRange.ALL)).isEmpty();
        assertThat(space.leases()).isEmpty();
        assertThat(space.leaseWeight()).isZero();
        assertThat(revision()).isEqualTo(4);
    }

    @Test
    void grantsNothingUnlessTheTransactionSucceeds() {
        apply(new Txn(List.of(Compare.exists(Key.of("a"))), List.of(), List.of(), GRANTING));
        refused(LeaseNotFoundException.class, txn(GRANTING, put("a", "", new LeaseId(8))));
        assertThat(space.leases()).isEmpty();
    }

    @Test
    void rejectsALeaseInUseAndWritesToAReleasedOne() {
        apply(txn(GRANTING, put("a", "", LEASE)));

        refused(LeaseExistsException.class, txn(GRANTING, put("b", "", LEASE)));
        refused(InvalidCommandException.class, txn(RELEASING, put("b", "", LEASE)));
        refused(InvalidCommandException.class, txn(RELEASING, UpdateKey.keepingLease(Key.of("a"), Value.EMPTY)));
        assertThatThrownBy(() -> Txn.of(txn(RELEASING))).isInstanceOf(InvalidCommandException.class);
    }

    @Test
    void countsTheSameInstancesAfterASnapshot() throws IOException {
        apply(txn(GRANTING, put("registry/old", "", LEASE)));
        apply(txn(RELEASING, put("registry/old", "")));
        apply(txn(GRANTING, put("registry/a", "", LEASE), put("registry/b", "", LEASE), put("registry/c", "", LEASE)));
        commit(put("registry/a", "again", LEASE), delete("registry/c"));
        ByteArrayOutputStream image = new ByteArrayOutputStream();
        space.image().writeTo(new DataOutputStream(image));

        KeySpace restored = new KeySpace();
        restored.restore(new DataInputStream(new ByteArrayInputStream(image.toByteArray())));

        assertThat(restored.instanceCount(LEASE)).isEqualTo(2);
        assertThat(restored.leaseWeight()).isEqualTo(2);
    }

    @Test
    void keepsItsFormat() {
        Txn txn = txn(new TxnLeases(GRANT, new LeaseId(8), List.of(new LeaseId(9))), put("a", "b", LEASE));
        String golden = "430000002e2997e25206090001010161016200000000000000070001000000000000000714000000000000000008010000000000000009";

        assertThat(HexFormat.of().formatHex(CommandCodec.encodeCommand(txn))).isEqualTo(golden);
        assertThat(CommandCodec.decodeCommand(HexFormat.of().parseHex(golden))).isEqualTo(txn);
    }

    private static Txn txn(TxnLeases leases, Operation... operations) {
        return new Txn(List.of(), List.of(operations), List.of(), leases);
    }
}
