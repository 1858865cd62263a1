package dev.roster.server.store;

import dev.roster.server.store.OperationResult.KeysFound;
import dev.roster.server.store.OperationResult.KeysRead;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Records what is read from a view, as the compares that hold while those reads are current. A transaction with these
 * compares is linearizable even if the view was stale, so it needs no read barrier. Not thread-safe.
 */
public final class RecordingView implements ReadView {
    /** Beyond this a barrier is cheaper than having every member evaluate the compares. */
    private static final int MAX_COMPARES = 48;

    private final ReadView view;
    private final Set<Compare> compares = new LinkedHashSet<>();
    private final Map<Key, Optional<KeyValue>> seen = HashMap.newHashMap(MAX_COMPARES / 2);
    private boolean complete = true;

    public RecordingView(ReadView view) {
        this.view = view;
    }

    /** Returns a view whose reads are not recorded, for keys that change only together with one whose read is. */
    public static ReadView covered(ReadView view) {
        return view instanceof RecordingView recording ? recording.view : view;
    }

    /** Returns the compares; empty if they are too many, or if a read cannot be expressed by them. */
    public Optional<Set<Compare>> compares() {
        return complete && compares.size() <= MAX_COMPARES ? Optional.of(compares) : Optional.empty();
    }

    @Override
    public Revision revision() {
        return view.revision();
    }

    @Override
    public Optional<KeyValue> find(Key key) {
        return seen.computeIfAbsent(key, this::record);
    }

    private Optional<KeyValue> record(Key key) {
        Optional<KeyValue> found = view.find(key);
        compares.add(found.isPresent() ? Compare.modifiedAt(key, found.get().modified()) : Compare.absent(key));
        return found;
    }

    @Override
    public KeysRead read(KeyRange range, int limit) {
        KeysRead read = view.read(range, limit);
        if (read.more() || read.keys().size() > MAX_COMPARES) {
            complete = false;
        } else {
            // No key was added or changed, and none was deleted.
            compares.add(
                    new Compare(range, Compare.Field.MODIFIED, Compare.Relation.LESS, revision().value() + 1, null));
            read.keys().forEach(found -> compares.add(Compare.modifiedAt(found.key(), found.modified())));
        }
        return read;
    }

    private ReadView unrecorded() {
        complete = false;
        return view;
    }

    @Override
    public KeysFound query(KeyQuery query) {
        return unrecorded().query(query);
    }

    @Override
    public KeysFound queryMidway(KeyQuery query, List<KeyRange> written) {
        return unrecorded().queryMidway(query, written);
    }

    @Override
    public boolean holds(List<Compare> conditions) {
        return unrecorded().holds(conditions);
    }

    @Override
    public void scan(KeyRange range, Predicate<KeyValue> visitor) {
        unrecorded().scan(range, visitor);
    }

    @Override
    public int span(KeyRange range, int most) {
        return unrecorded().span(range, most);
    }

    @Override
    public void changes(KeyRange range, Revision after, ChangeSink sink) {
        unrecorded().changes(range, after, sink);
    }

    @Override
    public Revision history(Key key, ChangeSink sink) {
        return unrecorded().history(key, sink);
    }

    @Override
    public long count(KeyRange range) {
        return unrecorded().count(range);
    }

    @Override
    public boolean isUnchanged(KeyRange range, Revision since) {
        return unrecorded().isUnchanged(range, since);
    }
}
