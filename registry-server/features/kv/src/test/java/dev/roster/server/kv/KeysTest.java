package dev.roster.server.kv;

import static dev.roster.server.store.Outcome.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.kv.KeyException.AnswerTooLargeException;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.NamespaceQuota;
import dev.roster.server.security.Quotas;
import dev.roster.server.store.Command.Compact;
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
import dev.roster.server.store.OperationResult.KeyPut;
import dev.roster.server.store.OperationResult.KeysDeleted;
import dev.roster.server.store.OperationResult.KeysFound;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import dev.roster.server.store.StoreException.RevisionAheadException;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.StoreException.StoreOverloadedException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeysTest extends KeysFixture {

    private static Txn times(int number, Operation operation) {
        return new Txn(List.of(), Collections.nCopies(number, operation), List.of());
    }

    @Test
    void noRangeReachesBeyondItsTree() {
        await(keys.commit(ADMIN, OTHER, Txn.of(putting("a", "other"))));
        await(store.commit(Txn.of(putting("registry/x", "1"))));
        LeaseId lease = grant(1);
        put("\0", "least");
        commit(new PutKey(Key.of(new byte[]{-1, -1}), Value.EMPTY));

        TxnResult result = commit(new DeleteKeys(KeyRange.ALL).withoutPrevious());

        assertThat(result.results()).containsExactly(new KeysDeleted(List.of(), 2));
        assertThat(all(OTHER, null)).containsExactly("a=other");
        assertThat(await(leases.list(ADMIN, TREE))).containsExactly(lease);
        assertThat(Tree.namespaces(store.view())).containsExactly(OTHER.namespace());
    }

    @Test
    void theLogGetsWritesAndItsOutcomesNoValues() {
        put("a", "1");
        logged.clear();

        commit(getting("a"));
        TxnResult result = commit(putting("a", "2"), getting("a"));

        assertThat(logged).containsExactly(Txn.of(putting("kv/shop/keys/a", "2").withoutPrevious()));
        assertThat(outcomes.getLast().results()).containsExactly(new KeyPut(null));
        assertThat(text(((KeyPut) result.results().getFirst()).previous())).isEqualTo("a=1");
    }

    @Test
    void rightsAreNeededForComparesAndForBranchesThatDoNotRun() {
        Caller team = granted("application kv/a/*", "reader kv/b/*");
        commit(team, putting("a/1", "x"), getting("b/"));

        for (Operation refused : List.of(putting("b/1", "x"), getting("a"), new DeleteKeys(KeyRange.prefix("b/")),
                Txn.when(List.of(Compare.exists(Key.of("c")))),
                new Txn(List.of(), List.of(), List.of(putting("c", "x"))))) {
            assertThatThrownBy(() -> commit(team, refused)).isInstanceOf(ForbiddenException.class);
        }
        assertThatThrownBy(() -> await(keys.range(team, TREE, KeyQuery.of(KeyRange.ALL), null, false)))
                .isInstanceOf(ForbiddenException.class);
        assertThatThrownBy(() -> await(keys.hash(team, TREE, null))).isInstanceOf(ForbiddenException.class);
        assertThatThrownBy(() -> await(keys.compact(granted("application kv"), TREE, keys.revision())))
                .isInstanceOf(ForbiddenException.class);
        assertThat(all()).containsExactly("a/1=x");
    }

    @Test
    void takesKeysAndValuesUpToTheirLimitsInTheLongestNamespace() {
        Tree tree = Tree.keys(new NamespaceName("n".repeat(63)));
        String key = "k".repeat(KeyLimits.MAX_KEY_BYTES);
        String value = "v".repeat(KeyLimits.MAX_VALUE_BYTES);

        await(keys.commit(ADMIN, tree, Txn.of(putting(key, value))));

        KeyRange withLongerEnd = new KeyRange(Key.of(key), Key.of("k".repeat(Key.MAX_BYTES)));
        assertThat(await(keys.range(ADMIN, tree, KeyQuery.of(withLongerEnd), null, true)).keys().count()).isOne();
        assertThatThrownBy(() -> put(key + "k", "")).isInstanceOf(InvalidArgumentException.class)
                .hasMessageContaining("4000 bytes");
        assertThatThrownBy(() -> put("k", value + "v")).isInstanceOf(InvalidArgumentException.class)
                .hasMessageStartingWith("value");
    }

    @Test
    void theLargestAndTheDeepestTransactionHaveRoomForTheirGuards() {
        LeaseId lease = grant(1);
        Operation[] most = IntStream.range(0, KeyLimits.MAX_OPERATIONS).mapToObj(i -> putting("k" + i, lease))
                .toArray(Operation[]::new);
        Operation deepest = Stream.<Operation>iterate(putting("k", lease), Txn::of).limit(KeyLimits.MAX_DEPTH).toList()
                .getLast();

        assertThat(commit(most).results()).hasSameSizeAs(most);
        assertThat(commit(deepest).results()).hasSize(1);
        assertThatThrownBy(() -> commit(Txn.of(most))).isInstanceOf(InvalidArgumentException.class)
                .hasMessageStartingWith("operations");
        assertThatThrownBy(() -> commit(Txn.of(deepest))).isInstanceOf(InvalidArgumentException.class)
                .hasMessageStartingWith("nesting");
    }

    @Test
    void refusesATransactionWhoseAnswerIsTooLargeBeforeItWrites() {
        Revision before = put("big", "v".repeat(KeyLimits.MAX_VALUE_BYTES));

        assertThatThrownBy(() -> commit(putting("a", "1"), times(30, getting("big"))))
                .isInstanceOf(AnswerTooLargeException.class);
        assertThat(keys.revision()).isEqualTo(before);
    }

    @Test
    void anAnswerThatHasGrownTooLargeMeanwhileIsNotToldAsARefusal() {
        hold();
        var _ = keys.commit(ADMIN, TREE, Txn.of(putting("big", "v".repeat(KeyLimits.MAX_VALUE_BYTES))));
        var late = keys.commit(ADMIN, TREE, Txn.of(putting("a", "1"), times(30, getting("big"))));
        release();

        assertThatThrownBy(() -> await(late)).isInstanceOf(OutcomeUnknownException.class)
                .hasMessageContaining("executed at revision 2");
    }

    @Test
    void boundsTheKeysThatAreAnsweredAndThoseThatArePassedEvenIfDeleted() {
        fill(3, LeaseId.NONE);
        assertThatThrownBy(() -> commit(times(34, getting("k")))).isInstanceOf(AnswerTooLargeException.class);
        Operation deletion = new DeleteKeys(KeyRange.ALL).withoutPrevious();
        commit(deletion);

        Compare none = new Compare(KeyRange.ALL, Compare.Field.VERSION, Compare.Relation.EQUAL, 0, null);
        assertThatThrownBy(() -> commit(times(100, deletion))).isInstanceOf(InvalidArgumentException.class)
                .hasMessageStartingWith("ranges");
        assertThatThrownBy(() -> commit(Txn.when(Collections.nCopies(100, none), putting("a", ""))))
                .isInstanceOf(InvalidArgumentException.class).hasMessageStartingWith("ranges");
    }

    @Test
    void withABudgetServesAnyNumberOfKeysAndCutsOnlyAQueryWithALimit() {
        fill(101, LeaseId.NONE);
        KeyQuery all = KeyQuery.of(KeyRange.ALL).detail(KeyQuery.Detail.WITHOUT_VALUE);
        List<Integer> reserved = new ArrayList<>();
        ReadBudget budget = (count, _) -> reserved.add(count);

        KeysFound whole = await(keys.range(ADMIN, TREE, all, null, true, budget)).keys();
        KeysFound page = await(keys.range(ADMIN, TREE, all.limit(200_000), null, true, budget)).keys();
        TxnResult inTxn = await(keys.commit(ADMIN, TREE, Txn.of(new QueryKeys(all, null)), true, budget));

        assertThat(whole.keys()).hasSize(101_000);
        assertThat(whole.more()).isFalse();
        assertThat(page).isEqualTo(new KeysFound(whole.keys().subList(0, 100_000), true, 101_000));
        assertThat(inTxn.results()).containsExactly(whole);
        assertThat(reserved).containsExactly(101_000, 100_000, 101_000);
    }

    @Test
    void onlyLongRangesWaitForTheirTurn() {
        fill(Scans.SHORT_SPAN / 1000, LeaseId.NONE);
        scanning = _ -> {
            throw new RejectedExecutionException();
        };

        assertThat(keys.range(ADMIN, TREE, getting("k1").query(), null, false)).isCompleted();
        assertThatThrownBy(this::all).isInstanceOf(StoreOverloadedException.class);
    }

    @Test
    void compactionCutsTheHistoryOfOneTree() {
        Revision first = put("a", "1");
        Revision second = put("a", "2");
        await(keys.compact(ADMIN, TREE, Revision.ZERO));

        Revision present = await(keys.compact(ADMIN, TREE, second));

        assertThat(all(TREE, second)).containsExactly("a=2");
        assertThat(all(OTHER, first)).isEmpty();
        assertThatThrownBy(() -> all(TREE, first)).isInstanceOf(RevisionCompactedException.class);
        assertThatThrownBy(() -> commit(putting("b", ""), new QueryKeys(getting("a").query(), first)))
                .isInstanceOf(RevisionCompactedException.class);
        assertThatThrownBy(() -> await(keys.compact(ADMIN, TREE, second)))
                .isInstanceOf(RevisionCompactedException.class);
        assertThatThrownBy(() -> await(keys.compact(ADMIN, TREE, present.next())))
                .isInstanceOf(RevisionAheadException.class);
    }

    @Test
    void compactionsAtOnceNeverMoveTheMarkBackEvenBelowTheHistoryOfTheStore() {
        put("a", "1");
        put("a", "2");
        put("a", "3");
        await(store.compact(new Compact(put("a", "4"))));

        hold();
        var compactions = Stream.of(1, 3, 2).map(to -> keys.compact(ADMIN, TREE, new Revision(to))).toList();
        release();

        assertThat(compactions).extracting(CompletableFuture::isCompletedExceptionally).containsExactly(false, false,
                true);
        assertThat(await(keys.hash(ADMIN, TREE, null)).compacted()).isEqualTo(3);
    }

    @Test
    void theHashDependsOnTheTreeAtARevisionAlone() {
        Revision first = put("a", "1");
        int hash = await(keys.hash(ADMIN, TREE, null)).value();

        await(keys.commit(ADMIN, OTHER, Txn.of(putting("a", "1"))));
        assertThat(await(keys.hash(ADMIN, TREE, null)).value()).isEqualTo(hash);
        put("a", "1");
        assertThat(await(keys.hash(ADMIN, TREE, null)).value()).isNotEqualTo(hash);
        assertThat(await(keys.hash(ADMIN, TREE, first)).value()).isEqualTo(hash);
    }

    @Test
    void doesNotWriteTreesOfOtherClients() {
        assertThatThrownBy(() -> await(keys.commit(ADMIN, Tree.of(SHOP, Tree.Kind.ETCD_V2), Txn.of(putting("/a", "")))))
                .isInstanceOf(InvalidArgumentException.class).hasMessageStartingWith("tree");
    }

    @Test
    void laterStepsAreAuditedForWhoBeganThemAndNameNoValues() {
        hold();
        AuditContext.Act act = AuditContext.begin(ADMIN, "key.put", Map.of(), null);
        var written = edits.put(ADMIN, TREE, Key.of("a\nb"), Value.of("secret"), TTL, List.of());
        AuditContext.end();
        release();

        assertThat(written).isCompleted();
        assertThat(audited).containsExactly("key.put");
        assertThat(act.changes().toString()).contains("key a%0Ab").doesNotContain("secret");
    }

    @Test
    void storedFormsStayAsTheyAre() {
        grant(-2);
        await(edits.append(ADMIN, TREE, null, Value.of("v"), null));
        await(keys.compact(ADMIN, TREE, new Revision(2)));
        new Quotas(store).set(ADMIN, SHOP, new NamespaceQuota(1, 2, 3, 4, 5, 6));

        assertThat(store.view().read(KeyRange.ALL, 10).keys())
                .map(key -> key.key() + " " + HexFormat.of().formatHex(key.value().toBytes()))
                .containsExactly("kv/shop/keys!compacted 0104", "kv/shop/keys!lease/fffffffffffffffe 01",
                        "kv/shop/keys!sequence 0114" + "30".repeat(19) + "31", "kv/shop/keys/00000000000000000001 76",
                        "security/quota/shop 02020406080a0c");
    }
}
