package dev.roster.server.config.reference;

import dev.roster.api.secrets.StoreFailure;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the polls of a store have failed to refresh.
 *
 * @param at when that last changed
 * @param failures by the text of a reference, or by the name of an item if only that item is affected
 */
public record StoreState(NamespaceName namespace, String store, Instant at, Map<String, StoreFailure> failures) {

    private static final String PREFIX = "config/secret-store-state/";
    private static final int FORMAT = 1;

    public static final KeyRange ALL = KeyRange.prefix(PREFIX);

    static StoreState of(ReadView view, NamespaceName namespace, String store) {
        StoreState healthy = new StoreState(namespace, store, Instant.EPOCH, Map.of());
        return view.find(healthy.key()).map(StoreState::read).orElse(healthy);
    }

    Key key() {
        return Key.of(PREFIX + namespace + '/' + store);
    }

    /** Returns the oldest failure with a cause that an earlier state did not have. */
    public Optional<StoreFailure> newSince(@Nullable StoreState earlier) {
        Set<StoreFailure.Cause> known = earlier == null
                ? Set.of()
                : earlier.failures.values().stream().map(StoreFailure::cause).collect(Collectors.toSet());
        return failures.values().stream().filter(failure -> !known.contains(failure.cause()))
                .min(Comparator.comparing(StoreFailure::since));
    }

    Value toValue() {
        ValueWriter writer = new ValueWriter(FORMAT).instant(at).count(failures.size());
        new TreeMap<>(failures).forEach((subject, failure) -> writer.text(subject).choice(failure.cause())
                .text(failure.message()).instant(failure.since()));
        return writer.toValue();
    }

    public static StoreState read(KeyValue stored) {
        String[] names = stored.key().utf8().substring(PREFIX.length()).split("/", 2);
        ValueReader reader = new ValueReader(stored.value(), FORMAT);
        Instant at = reader.instant("at");
        Map<String, StoreFailure> failures = new TreeMap<>();
        for (int left = reader.count("failures"); left > 0; left--) {
            failures.put(reader.text("subject"), new StoreFailure(reader.choice("cause", StoreFailure.Cause.class),
                    reader.text("message"), reader.instant("since")));
        }
        reader.end();
        return new StoreState(new NamespaceName(names[0]), names[1], at, failures);
    }
}
