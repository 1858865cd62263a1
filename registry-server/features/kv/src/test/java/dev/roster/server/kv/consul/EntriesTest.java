package dev.roster.server.kv.consul;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.kv.KeyException.QuotaExceededException;
import dev.roster.server.kv.consul.Session.Behavior;
import dev.roster.server.kv.consul.Step.Verb;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.NamespaceQuota;
import dev.roster.server.security.Quotas;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Value;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EntriesTest extends EntriesFixture {

    @Test
    void getOrEmptyTellsOfAnAbsentKeyWithoutFailingOrCreatingIt() {
        TransactionResult verdict = commit(set("a", "1"), step(Verb.GET_OR_EMPTY, "a"), step(Verb.GET_OR_EMPTY, "b"));

        assertThat(verdict.results()).endsWith(entries.find(ADMIN, "a").found().getFirst(),
                new Entry("b", Value.EMPTY, Entry.Attributes.NONE, 0, 0));
        assertThat(all()).containsExactly("a=1");
        assertThatThrownBy(() -> commit(granted("orders", "reader kv/a"), step(Verb.GET_OR_EMPTY, "b")))
                .isInstanceOf(ForbiddenException.class);
    }

    @Test
    void everyWayOfDeletingRaisesTheIndexOfItsOwnPrefix() {
        commit(set("other/a", "1"));
        long other = index("other/");
        for (Runnable deletion : List.<Runnable>of(() -> commit(step(Verb.DELETE, "config/é/a")),
                () -> commit(step(Verb.DELETE_TREE, "con")), () -> commit(step(Verb.DELETE_TREE, "config/é/a")),
                () -> edits.delete(ADMIN, Key.of("config/é/a"), List.of()),
                () -> edits.deleteAll(ADMIN, Key.of("con"), List.of()))) {
            assertThat(lock("config/é/a", session())).isEmpty();
            assertThat(attributes("config/é/a").lockIndex()).isOne();

            deletion.run();
            long deleted = store.view().revision().value();
            deletion.run();

            assertThat(index("config/é/")).isEqualTo(deleted);
            assertThat(entries.find(ADMIN, "config/é/a").index()).isEqualTo(deleted);
        }
        assertThat(index("other/")).isEqualTo(other);
        assertThat(index("never/")).isZero();
    }

    @Test
    void mergesTombstonesWithoutTouchingOtherPrefixes() {
        commit(set("config/a", "1"));
        commit(step(Verb.DELETE, "config/a"));
        for (int first = 0; first <= Tombstones.MAX_MARKS; first += 100) {
            for (Verb verb : List.of(Verb.SET, Verb.DELETE)) {
                commit(IntStream.range(first, first + 100).mapToObj(i -> step(verb, "jobs/" + i)).toArray(Step[]::new));
            }
        }
        long config = index("config/");
        long merged = index("jobs/1500");

        entries.mergeTombstones();

        assertThat(store.view().count(KeyRange.prefix("kv/"))).isLessThan(Tombstones.MAX_MARKS);
        assertThat(index("config/")).isEqualTo(config);
        assertThat(index("jobs/1500")).isGreaterThan(merged);
    }

    @Test
    void wakesOnlyForChangesOfWhatWasReadAndMissesNone() {
        CompletableFuture<Boolean> creation = entries.find(ADMIN, "a/1").change(Runnable::run);
        commit(set("a/1", "same"));
        settle();
        assertThat(creation).isDone();
        IndexedRead<Entry> seen = entries.list(ADMIN, "a/");
        CompletableFuture<Boolean> change = seen.change(Runnable::run);

        commit(set("b", "1"), set("a/1", "same"));
        settle();
        assertThat(change).isNotDone();
        commit(step(Verb.DELETE_TREE, ""));
        settle();

        assertThat(change).isDone();
        assertThat(seen.change(Runnable::run)).isDone();
    }

    @Test
    void aMemberThatIsBehindNeitherDropsAWriteNorRefusesIt() {
        commit(set("a", "old"));
        behind = store.view();
        long index = commit(set("a", "new"), set("b", "1"), set("c", "1"), set("d/1", "1")).results().getFirst()
                .modified();

        commit(set("a", "old"));
        commit(new Step(Verb.CAS, "b", Value.of("2"), 0, index, ""));
        commit(step(Verb.DELETE, "c"), set("e", "1"));
        commit(step(Verb.DELETE_TREE, "d/"), set("f", "1"));

        behind = null;
        assertThat(all()).containsExactly("a=old", "b=2", "e=1", "f=1");
    }

    @Test
    void plainWritersOfOneKeyDoNotCompete() {
        beforeNextCommit(() -> commit(set("a", "first")));

        Entry written = commit(set("a", "second")).results().getFirst();

        assertThat(failedCommits).isZero();
        assertThat(written).isEqualTo(entries.find(ADMIN, "a").found().getFirst().withoutValue());
    }

    @ParameterizedTest
    @EnumSource(names = {"DELETE", "DELETE_TREE"})
    void aTransactionDoesNotShowWhatWasDeletedBeforeItsCommit(Verb deletion) {
        commit(set("a/1", "1"), set("a/2", "1"));
        beforeNextCommit(() -> commit(step(deletion, "a/1")));

        assertThat(commit(step(Verb.GET_TREE, "a/"), set("b", "1")).results()).extracting(Entry::key)
                .containsExactly("a/2", "b");
    }

    @Test
    void replacesATreeAtOnce() {
        commit(set("a/", ""), set("a/1", "old"), step(Verb.LOCK, "a/2", session()), set("a/3", "old"));
        beforeNextCommit(() -> commit(set("a/25", "late")));

        commit(step(Verb.DELETE_TREE, "a/"), set("a/", ""), set("a/2", "new"), set("a/4", "new"));

        assertThat(all()).containsExactly("a/=", "a/2=new", "a/4=new");
        assertThat(attributes("a/2")).isEqualTo(Entry.Attributes.NONE);
    }

    @Test
    void keepsToGrants() {
        Caller team = granted("team", "application kv/a/*", "reader kv/b");
        commit(set("a/1", "1"), set("b", "1"), set("c/1", "1"));

        assertThat(entries.names(team, "", "/").found()).containsExactly("a/", "b");
        assertThat(entries.list(team, "c/").index()).isZero();
        assertThat(commit(team, step(Verb.GET_TREE, "")).results()).extracting(Entry::key).containsExactly("a/1", "b");
        assertThat(List.<Runnable>of(() -> entries.find(team, "c/1"), () -> commit(team, set("a/2", ""), set("b", "")),
                () -> commit(team, step(Verb.DELETE_TREE, "a")), () -> commit(team, step(Verb.CHECK_NOT_EXISTS, "c/1")),
                () -> edits.put(team, Key.of("b"), Value.EMPTY, List.of()),
                () -> edits.delete(team, Key.of("b"), List.of()),
                () -> edits.deleteAll(team, null, List.of())))
                .allSatisfy(call -> assertThatThrownBy(call::run).isInstanceOf(ForbiddenException.class));
        assertThat(all()).containsExactly("a/1=1", "b=1", "c/1=1");
    }

    @Test
    void keysAndSessionsCountTowardsTheQuota() {
        new Quotas(store).set(ADMIN, SHOP, new NamespaceQuota(1, 1, 1, 1, 2, 5));
        commit(set("a", "1"));
        String session = session();

        assertThat(List.<Runnable>of(this::session, () -> commit(set("b", "")), () -> commit(set("a", "12345")),
                () -> edits.put(ADMIN, Key.of("b"), Value.EMPTY, List.of())))
                .allSatisfy(call -> assertThatThrownBy(call::run).isInstanceOf(QuotaExceededException.class));
        sessions.destroy(ADMIN, session);
        assertThat(commit(set("b", "")).failures()).isEmpty();
    }

    @Test
    void storedFormsStayAsTheyAre() {
        String ended = sessions.create(ADMIN, terms(Behavior.DELETE, DELAY), TIMEOUT);
        String holder = sessions.create(ADMIN, terms(Behavior.RELEASE, DELAY, "db"), TIMEOUT);
        commit(new Step(Verb.LOCK, "a", Value.of("1"), -1, 0, holder), step(Verb.LOCK, "b", ended), set("c/1", ""));
        commit(step(Verb.DELETE_TREE, "c/"));
        sessions.destroy(ADMIN, ended);

        assertThat(sessions.find(ADMIN, holder).found()).extracting(Session::terms)
                .containsExactly(terms(Behavior.RELEASE, DELAY, "db"));
        assertThat(store.view().read(KeyRange.prefix("kv/"), 100).keys().stream()
                .map(key -> key.key().utf8() + "=" + HexFormat.of().formatHex(key.value().toBytes()) + "\n")
                .collect(Collectors.joining()).replace(holder, "ID")
                .replace(HexFormat.of().formatHex(holder.getBytes(UTF_8)), "ID"))
                .isEqualTo("""
                        kv/shop/consul!attributes/a=01010224ID
                        kv/shop/consul!cleared/c/=01
                        kv/shop/consul!delay/b=01
                        kv/shop/consul!gone/b=01
                        kv/shop/consul!held/ID=01010161
                        kv/shop/consul!lease/ID=01
                        kv/shop/consul!session/ID=0124ID097468652d61646d696e036a6f62046e6f64650752454c454153451e00033130730102646200
                        kv/shop/consul!sessions=01
                        kv/shop/consul/a=31
                        """);
    }
}
