package dev.roster.server.config;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.check.KilledFlags;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The flags of a set that were disabled, and that nobody has enabled since. A stop outlasts its flag, its set and any restore, so no
 * older text enables it by accident. Immutable.
 *
 * <p>The key is {@code config/flag-stops/<namespace>/<item>}, in format 1. It is written with each version of the set.
 */
public final class FlagStops {
    private static final String PREFIX = "config/flag-stops/";
    private static final int FORMAT = 1;

    /** Limit (Configuration): Removed flags of a set that are remembered as disabled. */
    private static final int MAX_REMOVED = 1000;

    private final ReadView view;
    private final ItemKey item;

    /** The last version that the stops account for. */
    private final long covered;
    private final NavigableMap<String, Stop> stops;

    /**
     * The version that disabled a flag, with its publisher and time.
     *
     * @param byFile whether that version named no base, as when a pipeline publishes its file. The next such one may enable the flag
     */
    public record Stop(long version, String by, Instant at, boolean byFile) {}

    private FlagStops(ReadView view, ItemKey item, long covered, NavigableMap<String, Stop> stops) {
        this.view = view;
        this.item = item;
        this.covered = covered;
        this.stops = stops;
    }

    public static boolean isSet(ItemKey item) {
        return KilledFlags.of(item.name().value()).sharedItem().isPresent();
    }

    /** Returns the flag sets of a namespace that exist or have a record. */
    static List<ItemKey> sets(ReadView view, NamespaceName namespace) {
        return Stream
                .concat(new ConfigView(view).itemKeys(namespace, null, FlagStops::isSet, Integer.MAX_VALUE).stream(),
                        view.read(KeyRange.prefix(PREFIX + namespace + '/'), Integer.MAX_VALUE).keys().stream()
                                .map(stored -> ConfigKeys.read(stored.key().utf8().substring(PREFIX.length()))))
                .distinct().toList();
    }

    /** Returns the stops of the flags that the current version lacks. */
    public Map<String, Stop> ofRemoved() {
        Map<String, Stop> removed = since(0);
        removed.keySet().removeAll(flags().states(text(item)).keySet());
        return removed;
    }

    /** Returns the stops of the flags that the current version has. */
    public Map<String, Stop> inEffect() {
        Map<String, Stop> current = since(0);
        current.keySet().retainAll(flags().states(text(item)).keySet());
        return current;
    }

    /** Reads the stops of an item. Versions that an earlier release has published have left no record, and are applied here. */
    public static FlagStops of(ReadView view, ItemKey item) {
        FlagStops result = new FlagStops(view, item, 0, new TreeMap<>());
        if (!isSet(item)) {
            return result;
        }
        result = view.find(key(item)).map(result::read).orElse(result);
        ConfigView items = new ConfigView(view);
        if (items.findLast(item).map(ReleaseEntry::version).orElse(0L) > result.covered) {
            for (Release version : new ItemHistory(items, item).releases().toList().reversed()) {
                result = version.entry().version() > result.covered
                        ? result.after(version.entry(), version.content(), false)
                        : result;
            }
        }
        return result;
    }

    /** Returns the stops after a version. */
    FlagStops after(ReleaseEntry version, String content, boolean byFile) {
        Map<String, Boolean> now = flags().states(content);
        NavigableMap<String, Stop> next = new TreeMap<>(stops);
        now.forEach((flag, enabled) -> {
            if (enabled) {
                next.remove(flag);
            } else {
                next.putIfAbsent(flag,
                        new Stop(version.version(), version.publishedBy(), version.publishedAt(), byFile));
            }
        });
        next.entrySet().stream().filter(one -> !now.containsKey(one.getKey()))
                .sorted(Comparator.comparingLong(one -> -one.getValue().version)).skip(MAX_REMOVED)
                .map(Map.Entry::getKey).toList()
                .forEach(next::remove);
        return new FlagStops(view, item, version.version(), next);
    }

    /** Returns the stops that versions after one have made, by flag. */
    public Map<String, Stop> since(long version) {
        NavigableMap<String, Stop> later = new TreeMap<>(stops);
        later.values().removeIf(stop -> stop.version <= version);
        return later;
    }

    /**
     * Returns the flags that a text would enable although they are stopped or disabled. That includes one that it removes, if the shared
     * set has it enabled.
     *
     * @param next empty for a deletion
     */
    public List<String> enabledBy(String next) {
        return enabledBy(next, false);
    }

    /** @param onlyStopped leaves out the flags that are disabled without anyone having decided that, as after a restore */
    private List<String> enabledBy(String next, boolean onlyStopped) {
        ItemKey shared = flags().sharedItem().map(name -> new ItemKey(item.namespace(), new ItemName(name)))
                .orElse(null);
        if (shared == null) {
            return List.of();
        }
        Map<String, Boolean> now = flags().states(text(item));
        Map<String, Boolean> then = flags().states(next);
        Set<String> off = new HashSet<>(stops.keySet());
        Set<String> disabled = disabled(now, onlyStopped ? stops.keySet() : now.keySet());
        off.addAll(disabled);
        Stream<String> uncovered = Stream.empty();
        if (!shared.equals(item)) {
            Map<String, Boolean> common = flags().states(text(shared));
            disabled(common, onlyStopped ? of(view, shared).stops.keySet() : common.keySet()).stream()
                    .filter(flag -> !now.containsKey(flag)).forEach(off::add);
            uncovered = disabled.stream().filter(flag -> !then.containsKey(flag) && wasLastEnabled(shared, flag));
        }
        return Stream.concat(off.stream().filter(flag -> then.getOrDefault(flag, false)), uncovered).sorted().toList();
    }

    /** Returns those of {@link #enabledBy} that a publication without a base version must leave disabled. A new set may differ from the shared one. */
    List<String> enabledByFile(String next, boolean creates) {
        Set<String> firm = Stream
                .concat(Stream.of(this),
                        flags().sharedItem().filter(_ -> !creates)
                                .map(name -> of(view, new ItemKey(item.namespace(), new ItemName(name)))).stream())
                .flatMap(set -> set.stops.entrySet().stream()).filter(stop -> !stop.getValue().byFile)
                .map(Map.Entry::getKey).collect(Collectors.toSet());
        return firm.isEmpty() ? List.of() : enabledBy(next).stream().filter(firm::contains).toList();
    }

    private static Set<String> disabled(Map<String, Boolean> states, Set<String> among) {
        return among.stream().filter(flag -> !states.getOrDefault(flag, true)).collect(Collectors.toSet());
    }

    /** The same change may bring the flag back into the shared set, so its last version with that flag counts. */
    private boolean wasLastEnabled(ItemKey set, String flag) {
        return new ItemHistory(new ConfigView(view), set).releases()
                .map(version -> flags().states(version.content()).get(flag))
                .filter(Objects::nonNull).findFirst().orElse(false);
    }

    /** Returns a text with some flags disabled. Those that it lacks are taken from the current version. */
    public String keepDisabled(String next, List<String> flags) {
        return flags.isEmpty() ? next : flags().keepDisabled(text(item), next, flags);
    }

    /** Returns the flags that another state of the store would enable, although they are stopped here. */
    public List<String> enabledIn(ReadView other) {
        return enabledBy(new ConfigView(other).findRelease(item).map(Release::content).orElse(""), true);
    }

    /** Returns the operations that publish the version which another state needs to follow these stops. */
    public List<Operation> imposeOn(ReadView other, WriteRules rules, String why) {
        List<String> enabled = enabledIn(other);
        if (enabled.isEmpty()) {
            return List.of();
        }
        Optional<Release> then = new ConfigView(other).findRelease(item);
        ItemChange repair = new ItemChange.Repair(item,
                new Publication(then.or(() -> new ConfigView(view).findRelease(item)).orElseThrow().entry().format(),
                        keepDisabled(then.map(Release::content).orElse(""), enabled),
                        "Keep " + (enabled.size() == 1 ? "flag " + enabled.getFirst() : enabled.size() + " flags")
                                + " disabled " + why
                                + (enabled.size() == 1 && stops.containsKey(enabled.getFirst())
                                        ? "; " + stops.get(enabled.getFirst()).by + " had disabled it"
                                        : "")),
                then.<Expectation>map(one -> new Expectation.Version(one.entry().version()))
                        .orElseGet(Expectation.Absent::new));
        Proposal proposal = rules.decide(other,
                ChangePlan.of(ReleaseEntry.AUTOMATIC, List.of(repair)).exempt(WriteRules.Exemption.STOP));
        // Nobody has decided about the other flags that this version has disabled.
        Operation same = new FlagStops(view, item, proposal.decisions().getFirst().entry().version(), stops).store();
        return proposal.operations().stream()
                .map(one -> one instanceof Operation.PutKey put && put.key().equals(key(item)) ? same : one).toList();
    }

    private String text(ItemKey set) {
        return new ConfigView(view).findRelease(set).map(Release::content).orElse("");
    }

    private KilledFlags flags() {
        return KilledFlags.of(item.name().value());
    }

    private static Key key(ItemKey item) {
        return Key.of(PREFIX + item);
    }

    public Operation store() {
        ValueWriter writer = new ValueWriter(FORMAT).number(covered).count(stops.size());
        stops.forEach((flag, stop) -> writer.text(flag).number(stop.version).text(stop.by).instant(stop.at)
                .flag(stop.byFile));
        return new Operation.PutKey(key(item), writer.toValue()).withoutPrevious();
    }

    private FlagStops read(KeyValue stored) {
        ValueReader reader = new ValueReader(stored.value(), FORMAT);
        long version = reader.number("covered");
        NavigableMap<String, Stop> read = new TreeMap<>();
        for (int left = reader.count("stops"); left > 0; left--) {
            read.put(reader.text("flag"),
                    new Stop(reader.number("version"), reader.text("by"), reader.instant("at"), reader.flag("byFile")));
        }
        reader.end();
        return new FlagStops(view, item, version, read);
    }
}
