package dev.roster.server.config.reference;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.secret.ReferenceValues;
import dev.roster.server.store.ReadView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** References of an item that got new values together. Only the last rotation of each is known. Checks no access. */
public record Rotation(ItemKey item, Instant at, List<String> references) {

    public static Stream<Rotation> of(ReadView view, ItemKey item) {
        return of(view, ReferenceValues.of(view, item.secretPlace()));
    }

    public static Stream<Rotation> in(ReadView view, NamespaceName namespace) {
        return ReferenceValues.all(view, namespace).stream().flatMap(values -> of(view, values));
    }

    /** The value that came with a publication is no rotation. */
    private static Stream<Rotation> of(ReadView view, ReferenceValues values) {
        Map<Instant, List<String>> byTime = new TreeMap<>();
        for (ReferenceValues.Entry entry : values.entries()) {
            Instant at = entry.changedAt();
            if (at != null && at.isAfter(entry.useSince()) && ReferenceStatuses.isUsed(view, values.place(), entry)) {
                byTime.computeIfAbsent(at, _ -> new ArrayList<>()).add(entry.reference().toString());
            }
        }
        return byTime.entrySet().stream()
                .map(one -> new Rotation(ItemKey.of(values.place()), one.getKey(), one.getValue()));
    }
}
