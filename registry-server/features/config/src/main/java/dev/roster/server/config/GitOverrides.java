package dev.roster.server.config;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.check.KilledFlags;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The flags of a Git-backed namespace that are disabled although the repository enables them. Each stays until the repository
 * agrees, or a user enables the flag. Stored as one key in format 1.
 */
public record GitOverrides(NamespaceName namespace, List<Disabled> flags) {

    private static final String PREFIX = "config/git/overrides/";

    /** Limit (Git): Flags of a namespace that are disabled against its repository. */
    private static final int MAX_FLAGS = 1000;

    private static final int FORMAT = 1;

    /** A flag that was disabled by a user. */
    public record Disabled(ItemName item, String flag, String by, @Nullable String reason, Instant at) {}

    public GitOverrides {
        flags = List.copyOf(flags);
    }

    public static Key key(NamespaceName namespace) {
        return Key.of(PREFIX + namespace);
    }

    public static GitOverrides read(ReadView view, NamespaceName namespace) {
        return view.find(key(namespace)).map(stored -> read(namespace, stored.value()))
                .orElseGet(() -> new GitOverrides(namespace, List.of()));
    }

    private static GitOverrides read(NamespaceName namespace, Value value) {
        ValueReader in = new ValueReader(value, FORMAT);
        List<Disabled> flags = new ArrayList<>();
        for (int left = in.count("flags"); left > 0; left--) {
            flags.add(new Disabled(new ItemName(in.text("item")), in.text("flag"), in.text("by"),
                    in.optionalText("reason"),
                    in.instant("at")));
        }
        in.end();
        return new GitOverrides(namespace, flags);
    }

    /** Returns the compare that holds while a namespace's overrides are unchanged. */
    public static Compare unchanged(ReadView view, NamespaceName namespace) {
        return Compare.unchanged(view, key(namespace));
    }

    /** Returns the names of an item's overridden flags. */
    public List<String> of(ItemName item) {
        return flags.stream().filter(one -> one.item.equals(item)).map(Disabled::flag).toList();
    }

    public GitOverrides with(Disabled flag) {
        if (flags.size() >= MAX_FLAGS) {
            throw new InvalidArgumentException("flag", flag.flag,
                    "at most " + MAX_FLAGS + " overrides: disable those flags in the repository");
        }
        return new GitOverrides(namespace, Stream.concat(flags.stream(), Stream.of(flag)).toList());
    }

    /**
     * Returns the overrides that a namespace needs when it begins to follow a commit that may not know its stops.
     *
     * @param wanted the stops of a flag set to consider
     */
    public static GitOverrides ofStops(ReadView view, NamespaceName namespace,
            Function<ItemKey, Map<String, FlagStops.Stop>> wanted) {
        GitOverrides all = new GitOverrides(namespace, List.of());
        for (ItemKey set : FlagStops.sets(view, namespace)) {
            all = all.and(set.name(), wanted.apply(set));
        }
        return all;
    }

    /** Returns these overrides with further ones for some stops of a set. */
    public GitOverrides and(ItemName set, Map<String, FlagStops.Stop> stops) {
        return and(new GitOverrides(namespace,
                stops.entrySet().stream()
                        .map(stop -> new Disabled(set, stop.getKey(), stop.getValue().by(), null, stop.getValue().at()))
                        .toList()));
    }

    /** Returns these overrides with those of others that are about further flags. */
    public GitOverrides and(GitOverrides others) {
        return new GitOverrides(namespace,
                Stream.concat(flags.stream(), others.flags.stream().filter(one -> !of(one.item).contains(one.flag)))
                        .limit(MAX_FLAGS).toList());
    }

    /** Returns these overrides without those of flags that a state has enabled. */
    public GitOverrides inEffect(ReadView view) {
        return new GitOverrides(namespace, flags.stream().filter(one -> new ConfigView(view)
                .findRelease(new ItemKey(namespace, one.item))
                .map(set -> !KilledFlags.of(one.item.value()).states(set.content()).getOrDefault(one.flag, false))
                .orElse(true)).toList());
    }

    /** Returns these overrides without some flags of an item. */
    public GitOverrides without(ItemName item, Predicate<String> lifted) {
        return new GitOverrides(namespace,
                flags.stream().filter(one -> !one.item.equals(item) || !lifted.test(one.flag)).toList());
    }

    /** Returns the operation that stores them. */
    public Operation store() {
        ValueWriter out = new ValueWriter(FORMAT).count(flags.size());
        flags.forEach(
                one -> out.text(one.item.value()).text(one.flag).text(one.by).optionalText(one.reason).instant(one.at));
        return flags.isEmpty()
                ? new Operation.DeleteKeys(key(namespace))
                : new Operation.PutKey(key(namespace), out.toValue());
    }
}
