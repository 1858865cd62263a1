package dev.roster.server.kv;

import static dev.roster.server.store.Outcome.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.fixture.LocalStore;
import dev.roster.server.kv.KeyException.DuplicateKeyException;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyQuery;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.QueryKeys;
import dev.roster.server.store.Operation.ReadKeys;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StoreException.InvalidCommandException;
import dev.roster.server.store.StoreException.KeyNotFoundException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Answers that are put together from the history are those of a store that carries the reads out within the transaction. */
class KeysPropertyTest extends KeysFixture {

    private final long seed = Long.getLong("seed", 1);
    private final Random random = new Random(seed);

    private static Object outcome(Supplier<CompletableFuture<TxnResult>> commit) {
        try {
            return await(commit.get());
        } catch (DuplicateKeyException | InvalidCommandException e) {
            return "written twice";
        } catch (KeyNotFoundException e) {
            return e.key();
        }
    }

    private Txn txn(int depth) {
        return new Txn(some(2, this::compare), some(5, () -> operation(depth)), some(5, () -> operation(depth)));
    }

    private <T> List<T> some(int bound, Supplier<T> one) {
        return Stream.generate(one).limit(random.nextInt(bound)).toList();
    }

    private Compare compare() {
        Compare.Field field = any(Compare.Field.values());
        return new Compare(range(), field, any(Compare.Relation.values()), random.nextInt(3),
                field == Compare.Field.VALUE ? value() : null);
    }

    private Operation operation(int depth) {
        return switch (random.nextInt(depth < 3 ? 10 : 9)) {
            case 0, 1, 2 -> new PutKey(key(), value(), LeaseId.NONE, random.nextBoolean());
            case 3 -> new UpdateKey(key(), random.nextBoolean() ? value() : null, null, random.nextBoolean());
            case 4 -> new DeleteKeys(range(), random.nextBoolean());
            case 5 -> new ReadKeys(range(), 3);
            case 6, 7 -> new QueryKeys(query());
            case 8 -> new QueryKeys(query(), new Revision(random.nextLong(keys.revision().value() + 1)));
            default -> txn(depth + 1);
        };
    }

    private KeyQuery query() {
        return KeyQuery.of(range()).limit(1 + random.nextInt(8)).descending(any(KeyQuery.Field.values()))
                .detail(any(KeyQuery.Detail.values()));
    }

    private KeyRange range() {
        return random.nextBoolean() ? KeyRange.of(key()) : new KeyRange(key(), random.nextInt(4) == 0 ? null : key());
    }

    private Key key() {
        return Key.of(new byte[]{(byte) (random.nextInt(16) * 17)});
    }

    private Value value() {
        return Value.of("v".repeat(random.nextInt(3)));
    }

    private <T> T any(T[] choices) {
        return choices[random.nextInt(choices.length)];
    }

    @Test
    void answersAsTheStoreItselfWould() {
        try (LocalStore plain = new LocalStore()) {
            for (int step = 0; step < 5000; step++) {
                Txn txn = txn(1);

                assertThat(outcome(() -> keys.commit(ADMIN, TREE, txn))).as("seed %d, step %d: %s", seed, step, txn)
                        .isEqualTo(outcome(() -> plain.store.commit(txn)));
                assertThat(quota.sizeOf(TREE).keys()).as("seed %d, step %d", seed, step)
                        .isEqualTo(plain.store.view().count(KeyRange.ALL));
            }
        }
    }
}
