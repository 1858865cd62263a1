package dev.roster.server.kv.consul;

import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.OperationResult.KeysRead;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Records when keys were deleted, so that the index of a prefix rises with each deletion and is the same on all
 * members. Each deletion leaves a tombstone for its key or prefix.
 *
 * <p>If there are too many, neighbours are merged into one for their common prefix. That raises the index only below
 * this prefix, so churn in one place does not make applications reload configuration from another.
 */
final class Tombstones {

    /** Maximum number of tombstones of each kind after a merge. A prefix read scans all below it. */
    static final int MAX_MARKS = 4096;

    /** Least number of marks that are merged into one. */
    private static final int MERGED = MAX_MARKS / 8;

    /** Bounds one run, however fast keys are deleted. */
    private static final int MAX_MERGES = 1000;

    private final Layout layout;

    Tombstones(Layout layout) {
        this.layout = layout;
    }

    /** Returns the last revision that may have deleted a key, 0 if none has. */
    long ofKey(ReadView view, String key) {
        long last = Layout.modified(view, layout.gone.key(key));
        Key whole = layout.cleared.key(key);
        for (int end = layout.cleared.root().size(); end <= whole.size(); end++) {
            last = Math.max(last, Layout.modified(view, whole.slice(0, end)));
        }
        return last;
    }

    /** Returns the last revision that may have deleted a key of a prefix, 0 if none has. */
    long ofPrefix(ReadView view, String prefix) {
        return Stream.of(layout.gone, layout.cleared)
                .flatMap(area -> view.read(area.below(prefix), Integer.MAX_VALUE).keys().stream())
                .mapToLong(mark -> mark.modified().value()).reduce(ofKey(view, prefix), Math::max);
    }

    /** Merges tombstones down to the limit. Needs no compare, since the new one is later than all it replaces. */
    void merge(Store store) {
        for (Layout.Area area : List.of(layout.gone, layout.cleared)) {
            for (int i = 0; i < MAX_MERGES; i++) {
                KeysRead marks = store.view().read(area.below(""), MAX_MARKS);
                if (!marks.more()) {
                    break;
                }
                String prefix = densestPrefix(marks.keys().stream().map(mark -> area.nameOf(mark.key())).toList());
                Key merged = layout.cleared.key(prefix);
                Outcome.await(store.commit(Txn.of(new DeleteKeys(layout.gone.below(prefix), false),
                        new DeleteKeys(layout.cleared.below(prefix).after(merged), false), Layout.mark(merged))));
            }
        }
    }

    /** Returns the longest prefix that enough of some sorted names share. */
    private static String densestPrefix(List<String> names) {
        return IntStream.range(MERGED, names.size()).mapToObj(i -> sharedPrefix(names.get(i - MERGED), names.get(i)))
                .max(Comparator.comparingInt(String::length)).orElseThrow();
    }

    private static String sharedPrefix(String one, String other) {
        int[] points = one.codePoints().toArray();
        return new String(points, 0, Arrays.mismatch(points, other.codePoints().toArray()));
    }
}
