package dev.roster.server.coordination;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.Slice;
import dev.roster.server.security.Slice.Position;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
/**
 * The counters or the queues of a namespace, to be listed by name.
 *
 * @param namespace where they are
 * @param all the keys of all that are asked for
 * @param keys the keys of one of them
 */
record NamedObjects(NamespaceName namespace, KeyRange all, Function<ObjectName, KeyRange> keys) {

    /** Lists those that the caller may read. The cursor reveals nothing about hidden ones. */
    <T> Slice<T> list(Store store, Caller caller, int limit, Slice.@Nullable Position from,
            BiFunction<ReadView, ObjectName, T> read) {
        caller.requireSomewhere(Role.READER, namespace, AccessScope.Kind.KEYS);
        ReadView view = from == null ? store.view() : store.viewAt(new Revision(from.revision()));
        List<ObjectName> names = new ArrayList<>();
        ObjectName name = next(view, from == null ? null : new ObjectName(from.after()));
        while (name != null && names.size() <= limit) {
            if (caller.may(Role.READER, AccessScope.of(AccessScope.Kind.KEYS, namespace, name.value()))) {
                names.add(name);
            }
            name = next(view, name);
        }
        return new Slice<>(view.revision().value(),
                names.stream().limit(limit).map(one -> read.apply(view, one)).toList(),
                names.size() > limit ? names.get(limit - 1).value() : null);
    }

    private @Nullable ObjectName next(ReadView view, @Nullable ObjectName after) {
        Key behind = after == null ? null : keys.apply(after).to();
        Key first = behind == null || behind.compareTo(all.from()) < 0 ? all.from() : behind;
        List<KeyValue> found = all.contains(first) ? view.read(new KeyRange(first, all.to()), 1).keys() : List.of();
        return found.isEmpty() ? null : CoordinationKeys.name(found.getFirst().key());
    }
}
