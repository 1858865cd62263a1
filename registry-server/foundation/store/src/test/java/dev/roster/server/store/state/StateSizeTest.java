package dev.roster.server.store.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.Command;
import dev.roster.server.store.Command.Compact;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.Command.RevokeLeases;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Lease;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.state.Contents.HistoryLimits;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** What the state takes is counted as it changes. */
class StateSizeTest {

    private static final int KEYS = 40;
    private static final int LEASES = 5;

    private final StateMachine machine = StateMachine.empty();

    @Test
    void aStateWithoutKeysTakesNothing() {
        assertThat(machine.bytes()).isZero();

        apply(Txn.of(new PutKey(Key.of("k"), Value.of(new byte[1000]))));
        assertThat(machine.bytes()).isBetween(1200L, 1400L);

        apply(Txn.of(new DeleteKeys(Key.of("k"))));
        assertThat(machine.bytes()).isZero();
    }

    /** A limit of the one is a limit of the other, which has one of its own. */
    @Test
    void isNoLessThanWhatAnImageTakes() throws IOException {
        for (int i = 0; i < 2000; i++) {
            apply(Txn.of(new PutKey(Key.of("some/key/" + i), Value.of(new byte[300]))));
            apply(new GrantLease(new LeaseId(i + 1), Duration.ofSeconds(30)));
        }
        apply(new Compact(machine.view().revision()));

        assertThat(machine.bytes()).isGreaterThanOrEqualTo(image().length);
    }

    /** An image holds back what would be dropped; whoever writes fast meanwhile must not fill the memory with it. */
    @Test
    void countsHistoryBeyondItsBoundWhileAnImageIsWritten() throws IOException {
        KeySpace limited = new KeySpace(new HistoryLimits(1000, 10_000));
        apply(limited, 10);
        long usual = limited.bytes();

        StateImage image = limited.image();
        apply(limited, 100);
        assertThat(limited.bytes()).isBetween(usual + 90_000, usual + 130_000);

        image.writeTo(new DataOutputStream(OutputStream.nullOutputStream()));
        apply(limited, 10);
        assertThat(limited.bytes()).isEqualTo(usual);
    }

    private static void apply(StateMachine to, int puts) {
        for (int i = 0; i < puts; i++) {
            to.apply(Instant.EPOCH, Txn.of(new PutKey(Key.of("k"), Value.of(new byte[1000]))));
        }
    }

    /** While a member takes over a snapshot it has both states in memory. */
    @Test
    void aStateThatReplacesAnotherSharesEqualValues() throws IOException {
        apply(Txn.of(new PutKey(Key.of("same"), Value.of("1")), new PutKey(Key.of("changed"), Value.of("1"))));
        Value same = machine.view().find(Key.of("same")).orElseThrow().value();
        Value old = machine.view().find(Key.of("changed")).orElseThrow().value();
        StateMachine later = StateMachine.empty();
        later.restore(new DataInputStream(new ByteArrayInputStream(image())));
        later.apply(Instant.EPOCH, Txn.of(new PutKey(Key.of("changed"), Value.of("2"))));
        ByteArrayOutputStream image = new ByteArrayOutputStream();
        later.image().writeTo(new DataOutputStream(image));

        machine.restore(new DataInputStream(new ByteArrayInputStream(image.toByteArray())));

        assertThat(machine.view().find(Key.of("same")).orElseThrow().value()).isSameAs(same);
        assertThat(machine.view().find(Key.of("changed")).orElseThrow().value()).isEqualTo(Value.of("2"))
                .isNotSameAs(old);
    }

    @Test
    void isAsItWouldBeCountedAnew() throws IOException {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        for (int i = 0; i < 1000; i++) {
            try {
                apply(command(random));
            } catch (StoreException refused) {
                // A lease that there is, or is not: nothing was changed.
            }
            assertThat(machine.bytes()).as("seed %d, command %d", seed, i).isEqualTo(counted());
        }

        StateMachine restored = StateMachine.empty();
        restored.restore(new DataInputStream(new ByteArrayInputStream(image())));
        assertThat(restored.bytes()).as("seed %d", seed).isEqualTo(machine.bytes());
    }

    private static Command command(Random random) {
        Key key = key(random);
        Key other = key(random);
        LeaseId lease = new LeaseId(1 + random.nextInt(LEASES));
        Value value = Value.of(new byte[random.nextInt(500)]);
        return switch (random.nextInt(7)) {
            case 0 -> new GrantLease(lease, Duration.ofSeconds(9));
            case 1 -> new RevokeLeases(List.of(lease));
            case 2 -> Txn.of(new DeleteKeys(new KeyRange(key, null)), new DeleteKeys(other));
            case 3 -> Txn.of(UpdateKey.keepingLease(key, value));
            case 4 -> Txn.of(new PutKey(key, value, lease));
            case 5 -> Txn.of(new DeleteKeys(other), Txn.of(new PutKey(Key.of("new" + random.nextInt(KEYS)), value)));
            default -> Txn.of(new PutKey(key, value));
        };
    }

    private static Key key(Random random) {
        return Key.of("k" + random.nextInt(KEYS));
    }

    private long counted() {
        long bytes = (long) machine.leases().size() * Lease.MEMORY_BYTES;
        for (KeyValue key : machine.view().read(KeyRange.ALL, 3 * KEYS).keys()) {
            bytes += key.memoryBytes();
        }
        return bytes;
    }

    private byte[] image() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        machine.image().writeTo(new DataOutputStream(bytes));
        return bytes.toByteArray();
    }

    private void apply(Command command) {
        machine.apply(Instant.EPOCH, command);
    }
}
