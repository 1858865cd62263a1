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
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the polls of a store have failed to refresh.
 *
 * @param at when that last changed
 * @param failures by the text of a reference, by the name of an item if only that item is affected, or by a {@link MalformedVersion}
 * @param earlier when refreshing first failed, for the failures whose cause has changed since
 */
public record StoreState(NamespaceName namespace, String store, Instant at, Map<String, StoreFailure> failures,
        Map<String, Instant> earlier) {

    private static final String PREFIX = "config/secret-store-state/";

    /** Format 1 lacks the earlier times. */
    private static final int FORMAT = 2;

    public static final KeyRange ALL = KeyRange.prefix(PREFIX);

    public StoreState(NamespaceName namespace, String store, Instant at, Map<String, StoreFailure> failures) {
        this(namespace, store, at, failures, Map.of());
    }

    static StoreState of(ReadView view, NamespaceName namespace, String store) {
        StoreState healthy = new StoreState(namespace, store, Instant.EPOCH, Map.of());
        return view.find(healthy.key()).map(StoreState::read).orElse(healthy);
    }

    Key key() {
        return Key.of(PREFIX + namespace + '/' + store);
    }

    /** Returns since when each value has not been refreshed, whatever the causes. */
    Map<String, Instant> staleSince() {
        Map<String, Instant> since = new TreeMap<>(earlier);
        failures.forEach((subject, failure) -> since.putIfAbsent(subject, failure.since()));
        return since;
    }

    StoreState with(Map<String, StoreFailure> next, Instant now) {
        Map<String, Instant> kept = staleSince();
        kept.keySet().retainAll(next.keySet());
        next.forEach((subject, failure) -> kept.remove(subject, failure.since()));
        return new StoreState(namespace, store, now, next, kept);
    }

    /** Returns the oldest failure with a cause that an earlier state did not have. */
    public Optional<StoreFailure> newSince(@Nullable StoreState before) {
        Set<StoreFailure.Cause> known = before == null
                ? Set.of()
                : before.failures.values().stream().map(StoreFailure::cause).collect(Collectors.toSet());
        return failures.values().stream().filter(failure -> !known.contains(failure.cause()))
                .min(Comparator.comparing(StoreFailure::since));
    }

    Value toValue() {
        ValueWriter writer = new ValueWriter(FORMAT).instant(at).count(failures.size());
        new TreeMap<>(failures).forEach((subject, failure) -> writer.text(subject).choice(failure.cause())
                .text(failure.message()).instant(failure.since()));
        new TreeSet<>(failures.keySet()).forEach(subject -> writer.optionalInstant(earlier.get(subject)));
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
        Map<String, Instant> earlier = new TreeMap<>();
        if (reader.version() > 1) {
            failures.keySet().forEach(subject -> Optional.ofNullable(reader.optionalInstant("earlier"))
                    .ifPresent(since -> earlier.put(subject, since)));
        }
        reader.end();
        return new StoreState(new NamespaceName(names[0]), names[1], at, failures, earlier);
    }
}
