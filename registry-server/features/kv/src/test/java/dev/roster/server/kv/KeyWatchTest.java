package dev.roster.server.kv;

import static dev.roster.server.store.Outcome.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.fixture.LocalStore;
import dev.roster.server.kv.KeyException.TooManyWatchesException;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Reauthorization;
import dev.roster.server.security.Role;
import dev.roster.server.store.Command.Compact;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.Txn;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeyWatchTest extends KeysFixture {

    private static final int MUCH = 1 << 20;

    private final AtomicInteger woken = new AtomicInteger();

    /** Rights that the test changes, by a token that runs out. */
    private final class Passing implements Reauthorization {
        private final Instant end = clock.instant().plus(TTL);
        private Caller now = granted("reader kv");

        @Override
        public List<KeyRange> ranges(Caller caller) {
            return List.of(KeyRange.prefix("grants"));
        }

        @Override
        public Duration bound(Caller caller, Duration time) {
            return Duration.between(clock.instant(), end);
        }

        @Override
        public Caller present(Caller caller) {
            if (!clock.instant().isBefore(end)) {
                throw new UnauthenticatedException("expired");
            }
            return now;
        }

        @Override
        public Caller named(String name, String address) {
            return now;
        }
    }

    private KeyWatch open(long start) {
        return watches.open(ADMIN, TREE, KeyRange.prefix("a"), start, woken::incrementAndGet);
    }

    @Test
    void whoDoesNotPollIsWokenOnceAndLaterGetsWholeRevisions() {
        KeyWatch watch = open(0);
        watch.poll(MUCH);
        put("other", "1");
        assertThat(woken).hasValue(0);

        Revision first = commit(putting("a", "1"), putting("ab", "1")).revision();
        delete("a");
        Revision last = put("other", "2");

        assertThat(woken).hasValue(1);
        KeyWatch.Batch part = watch.poll(1);
        assertThat(text(part.changes())).containsExactly("- > a=1", "- > ab=1");
        assertThat(part).isEqualTo(new KeyWatch.Batch(part.changes(), first, true));
        KeyWatch.Batch rest = watch.poll(MUCH);
        assertThat(text(rest.changes())).containsExactly("a=1 > -");
        assertThat(rest).isEqualTo(new KeyWatch.Batch(rest.changes(), last, false));
    }

    @Test
    void startsInThePastOrInTheFutureAndStopsWhereItIsAskedTo() {
        put("a", "1");
        KeyWatch past = open(1);
        KeyWatch future = open(3);
        put("a", "2");
        put("a", "3");

        assertThat(text(past.poll(MUCH, 2).changes())).containsExactly("- > a=1", "a=1 > a=2");
        assertThat(text(past.poll(MUCH).changes())).containsExactly("a=2 > a=3");
        assertThat(text(future.poll(MUCH).changes())).containsExactly("a=2 > a=3");
    }

    @Test
    void aCompactedStartNamesOneThatWorks() {
        put("a", "1");
        Revision second = put("a", "2");
        put("a", "3");

        await(keys.compact(ADMIN, TREE, second));
        assertThatThrownBy(() -> open(1).poll(MUCH)).isInstanceOf(RevisionCompactedException.class)
                .hasMessageEndingWith("is 2");
        assertThat(openWatches()).isZero();
        assertThat(text(open(2).poll(MUCH).changes())).containsExactly("- > a=2", "a=2 > a=3");

        await(store.compact(new Compact(second)));
        assertThatThrownBy(() -> open(2).poll(MUCH)).isInstanceOf(RevisionCompactedException.class)
                .hasMessageEndingWith("is 3");
        assertThat(text(open(3).poll(MUCH).changes())).containsExactly("a=2 > a=3");
    }

    @Test
    void aQuietWatchOutlivesTheHistory() {
        KeyWatch watch = open(0);
        watch.poll(MUCH);
        await(store.compact(new Compact(put("other", "1"))));

        put("a", "1");

        assertThat(text(watch.poll(MUCH).changes())).containsExactly("- > a=1");
    }

    @Test
    void tellsAsManyAsAMemberMayHaveThoughTheThreadOfOneHasStopped() {
        KeyWatch stopped = watches.open(ADMIN, TREE, KeyRange.ALL, 0, () -> {
            throw new RejectedExecutionException();
        });
        stopped.poll(MUCH);
        List<KeyWatch> open = Stream.generate(() -> open(0)).limit(MOST_WATCHES - 1).toList();
        open.forEach(watch -> watch.poll(MUCH));

        put("a", "1");

        assertThat(woken).hasValue(open.size());
        assertThat(open).allMatch(watch -> text(watch.poll(MUCH).changes()).equals(List.of("- > a=1")));
        assertThatThrownBy(() -> open(0)).isInstanceOf(TooManyWatchesException.class);
        stopped.close();
        stopped.close();
        assertThat(openWatches()).isEqualTo(open.size());
    }

    @Test
    void keepsAReserveWhenOneUserHasAllWatches() {
        KeyWatches all = new KeyWatches(store, Reauthorization.open(), clock, 64, new SimpleMeterRegistry());
        Function<Caller, KeyWatch> open = caller -> all.open(caller, TREE, KeyRange.prefix("a"), 0, () -> {});
        assertThat(Stream.generate(() -> open.apply(ADMIN)).limit(64).toList()).hasSize(64);

        assertThatThrownBy(() -> open.apply(ADMIN)).isInstanceOf(TooManyWatchesException.class);
        assertThat(open.apply(new Caller("another", Role.READER, Caller.Means.NONE, ADMIN.address(), null)))
                .isNotNull();
    }

    @Test
    void leavesWatchesForOtherCallers() {
        KeyWatches all = new KeyWatches(store, Reauthorization.open(), clock, KeyLimits.MAX_WATCHES,
                new SimpleMeterRegistry());
        Function<Caller, KeyWatch> open = caller -> all.open(caller, TREE, KeyRange.prefix("a"), 0, () -> {});
        List<KeyWatch> leaked = Stream.generate(() -> open.apply(ADMIN)).limit(KeyLimits.MAX_WATCHES_OF_CALLER)
                .toList();

        assertThatThrownBy(() -> open.apply(ADMIN)).isInstanceOf(TooManyWatchesException.class);
        assertThat(open.apply(new Caller("another", Role.READER, Caller.Means.NONE, ADMIN.address(), null)))
                .isNotNull();
        leaked.getFirst().close();
        assertThat(open.apply(ADMIN)).isNotNull();
    }

    @Test
    void endsWithTheRightToReadAndWithTheToken() {
        Passing access = new Passing();
        KeyWatches guarded = new KeyWatches(store, access, clock, 2, new SimpleMeterRegistry());
        KeyWatch onA = guarded.open(access.now, TREE, KeyRange.prefix("a"), 0, woken::incrementAndGet);
        KeyWatch onB = guarded.open(access.now, TREE, KeyRange.prefix("b"), 0, woken::incrementAndGet);
        onA.poll(MUCH);
        onB.poll(MUCH);

        access.now = granted("reader kv/b*");
        await(store.commit(Txn.of(putting("grants", "changed"))));
        assertThat(woken).hasValue(2);
        commit(putting("a", "1"), putting("b", "1"));

        assertThatThrownBy(() -> onA.poll(MUCH)).isInstanceOf(ForbiddenException.class);
        assertThat(text(onB.poll(MUCH).changes())).containsExactly("- > b=1");
        clock.advance(TTL);
        assertThatThrownBy(() -> onB.poll(MUCH)).isInstanceOf(UnauthenticatedException.class);
    }

    @Test
    void opensByAGrantThatIsNewerThanTheCaller() {
        Passing access = new Passing();
        KeyWatches guarded = new KeyWatches(store, access, clock, 2, new SimpleMeterRegistry());
        Caller earlier = granted("reader kv/a*");
        access.now = granted("reader kv/a*", "reader kv/b*");

        KeyWatch onB = guarded.open(earlier, TREE, KeyRange.prefix("b"), 0, () -> {});
        put("b", "1");

        assertThat(text(onB.poll(MUCH).changes())).containsExactly("- > b=1");
        assertThatThrownBy(() -> guarded.open(earlier, TREE, KeyRange.prefix("c"), 0, () -> {}))
                .isInstanceOf(ForbiddenException.class);
    }

    @Test
    void missesAndRepeatsNothingWhileOtherThreadsWriteAndDispatch() throws InterruptedException {
        int changes = 10_000;
        Semaphore ready = new Semaphore(1);
        try (LocalStore local = new LocalStore(); ExecutorService writer = Executors.newSingleThreadExecutor()) {
            KeyWatch watch = new KeyWatches(local.store, Reauthorization.open(), clock, 1, new SimpleMeterRegistry())
                    .open(ADMIN, TREE, KeyRange.prefix("0"), 0, ready::release);
            writer.execute(() -> IntStream.rangeClosed(1, 2 * changes)
                    .forEach(i -> await(local.store.commit(Txn.of(putting("kv/shop/keys/" + (i % 2), ""))))));

            List<Long> told = new ArrayList<>();
            while (told.size() < changes) {
                ready.acquire();
                KeyWatch.Batch batch = watch.poll(200);
                batch.changes().forEach(change -> told.add(change.revision().value()));
                ready.release(batch.more() ? 1 : 0);
            }

            assertThat(told).isEqualTo(IntStream.rangeClosed(1, changes).mapToObj(i -> 2L * i).toList());
        }
    }
}
