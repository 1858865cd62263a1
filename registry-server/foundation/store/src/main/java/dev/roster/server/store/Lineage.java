package dev.roster.server.store;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a cluster's data comes from. It is stored in format 1 by a restore, and every backup has it.
 *
 * @param ids the clusters whose backups have led to this state, and last this one's
 * @param gaps the times that restores have cut out of the history, oldest first
 */
public record Lineage(List<String> ids, List<Gap> gaps) {
    public static final Key KEY = Key.of("cluster/lineage");

    private static final int FORMAT = 1;
    private static final int KEPT = 1000;

    /** The time between a backup and its restore. */
    public record Gap(Instant from, Instant to) {}

    /** Reads the lineage. Without a stored one, it has only the given cluster, if that is known. */
    public static Lineage of(ReadView view, @Nullable String cluster) {
        return view.find(KEY).map(stored -> read(stored.value()))
                .orElseGet(() -> new Lineage(cluster == null ? List.of() : List.of(cluster), List.of()));
    }

    /** Returns the gap that a time is in. */
    public static Optional<Gap> gapAt(ReadView view, Instant time) {
        return of(view, null).gaps.stream().filter(gap -> time.isAfter(gap.from) && time.isBefore(gap.to)).findFirst();
    }

    /** Returns this lineage with one more gap, and other ids. */
    public Lineage continued(List<String> nextIds, Gap gap) {
        return new Lineage(nextIds,
                Stream.concat(gaps.stream().skip(Math.max(0, gaps.size() + 1 - KEPT)), Stream.of(gap)).toList());
    }

    public Value write() {
        ValueWriter writer = new ValueWriter(FORMAT).texts(ids).count(gaps.size());
        gaps.forEach(gap -> writer.instant(gap.from).instant(gap.to));
        return writer.toValue();
    }

    public static Lineage read(Value value) {
        ValueReader reader = new ValueReader(value, FORMAT);
        List<String> ids = reader.texts("ids");
        List<Gap> gaps = new ArrayList<>();
        for (int left = reader.count("gaps"); left > 0; left--) {
            gaps.add(new Gap(reader.instant("from"), reader.instant("to")));
        }
        reader.end();
        return new Lineage(ids, gaps);
    }
}
