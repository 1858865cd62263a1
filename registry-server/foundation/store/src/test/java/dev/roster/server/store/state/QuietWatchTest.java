package dev.roster.server.store.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.store.ChangeCursor;
import dev.roster.server.store.Command.Compact;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Watch.WatchFilter;
import dev.roster.server.store.state.Contents.HistoryLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A watch outlives the compaction of revisions that did not touch its keys, and never skips one that did. */
class QuietWatchTest extends KeySpaceFixture {

    private static final List<KeyRange> RANGES = List.of(KeyRange.prefix("a/0!"), KeyRange.prefix("a/"),
            KeyRange.of(Key.of("a/0!0")), KeyRange.of(Key.of("b/1!1")), KeyRange.prefix("b/2!"));

    @Test
    void resumesAfterChangesAndDeletionsOfOtherKeysWereCompacted() {
        Revision seen = commit(put("s/quiet!1", "v"), put("s/busy!1", "v")).revision();
        commit(delete("s/busy!1"));
        apply(new Compact(space.view().revision()));
        Revision later = commit(put("s/quiet!2", "v")).revision();

        assertThat(resume(space, KeyRange.prefix("s/quiet!"), seen.value())).containsExactly(later.value());
        WatchHub hub = new WatchHub(space, new ManualExecutor());
        hub.watch(List.of(KeyRange.prefix("s/quiet!")), seen, WatchFilter.ALL, new RecordingListener()).close();
        assertThatThrownBy(
                () -> hub.watch(List.of(KeyRange.prefix("s/busy!")), seen, WatchFilter.ALL, new RecordingListener()))
                .isInstanceOf(RevisionCompactedException.class);
    }

    @Test
    void doesNotResumeFromBeforeTheImageThatItsReplicaLoaded() throws IOException {
        commit(put("s/a!1", "v"));
        commit(delete("s/a!1"));
        apply(new Compact(space.view().revision()));
        KeySpace loaded = new KeySpace();
        loaded.restore(Images.input(Images.bytes(space.image())));

        assertThatThrownBy(() -> resume(loaded, KeyRange.prefix("s/a!"), 1))
                .isInstanceOf(RevisionCompactedException.class);
    }

    @Test
    void endsExactlyWhenOneOfItsOwnChangesIsCompacted() {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        KeySpace small = new KeySpace(new HistoryLimits(5, 1 << 20));
        List<Key> changed = new ArrayList<>();
        for (int present = 1; present <= 2000; present++) {
            String key = (random.nextBoolean() ? "a/" : "b/") + random.nextInt(3) + "!" + random.nextInt(3);
            boolean deletes = valueOf(small.view(), key) != null && random.nextBoolean();
            small.apply(NOW, Txn.of(deletes ? delete(key) : put(key, "v")));
            changed.add(Key.of(key));
            KeyRange range = RANGES.get(random.nextInt(RANGES.size()));
            long after = Math.max(0, present - random.nextInt(25));
            List<Long> own = LongStream.rangeClosed(after + 1, present)
                    .filter(at -> range.contains(changed.get((int) at - 1))).boxed().toList();
            if (!own.isEmpty() && own.getFirst() <= present - 5) {
                assertThatThrownBy(() -> resume(small, range, after), "seed %d", seed)
                        .isInstanceOf(RevisionCompactedException.class);
            } else {
                assertThatCode(() -> assertThat(resume(small, range, after)).isEqualTo(own)).as("seed %d", seed)
                        .doesNotThrowAnyException();
            }
        }
    }

    @Test
    void aForgottenDeletionAndARangeAcrossDirectoriesErrOnTheSafeSide() {
        PrunedDeletions deletions = new PrunedDeletions(0, 4);
        for (int i = 1; i <= 9; i++) {
            deletions.add(Key.of(i + "/key"), i);
        }

        assertThat(deletions.latestIn(KeyRange.prefix("8/"))).isEqualTo(8);
        assertThat(deletions.latestIn(KeyRange.prefix("1/"))).isEqualTo(6);
        assertThat(deletions.latestIn(range("8/", "9/z"))).isEqualTo(9);
    }

    private static List<Long> resume(KeySpace machine, KeyRange range, long after) {
        List<Long> reported = new ArrayList<>();
        try (ChangeCursor cursor = new WatchHub(machine, new ManualExecutor()).cursor(List.of(range),
                new Revision(after), () -> {})) {
            boolean more = true;
            while (more) {
                more = cursor.read(Long.MAX_VALUE, (revision, _) -> reported.add(revision.value()));
            }
        }
        return reported;
    }
}
