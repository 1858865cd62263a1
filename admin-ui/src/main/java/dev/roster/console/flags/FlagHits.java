package dev.roster.console.flags;

import dev.roster.api.config.ConfigHit;
import dev.roster.client.flags.Flag;
import dev.roster.client.flags.FlagSet;
import dev.roster.console.gateway.Api;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The properties that a search has found, with those of a flag folded into that flag.
 *
 * @param others the properties that remain
 */
public record FlagHits(List<Hit> flags, List<ConfigHit> others) {
    /** Each takes a call. Hits in further sets remain properties. */
    private static final int MAX_SETS = 20;
    private static final Pattern IN_LIST = Pattern.compile("flags\\[(\\d{1,4})]");
    private static final String IN_OBJECT = "flags.";

    /** A flag, and the address of its page. */
    public record Hit(String namespace, String set, Flag flag, String page) {}

    public static boolean isInSet(ConfigHit hit) {
        return hit.name().startsWith(FlagSet.ITEM_PREFIX);
    }

    /** Reads the sets that have hits. */
    public static FlagHits of(List<ConfigHit> hits, Api api) {
        Map<List<String>, StoredSet> sets = new HashMap<>();
        hits.stream().filter(FlagHits::isInSet).map(hit -> List.of(hit.namespace(), hit.name())).distinct()
                .limit(MAX_SETS).forEach(place -> sets.put(place,
                        StoredSet.read(api, place.getFirst(),
                                place.getLast().substring(FlagSet.ITEM_PREFIX.length()))));
        Set<Hit> flags = new LinkedHashSet<>();
        List<ConfigHit> others = new ArrayList<>();
        for (ConfigHit hit : hits) {
            Optional.ofNullable(sets.get(List.of(hit.namespace(), hit.name())))
                    .flatMap(set -> flagAt(Objects.toString(hit.path(), ""), set.definitions().flags())
                            .map(flag -> new Hit(set.ns(), set.name(), flag, set.page(flag.key()))))
                    .ifPresentOrElse(flags::add, () -> others.add(hit));
        }
        return new FlagHits(List.copyOf(flags), others);
    }

    /** A key may contain dots, so the longest one that fits is taken. */
    private static Optional<Flag> flagAt(String path, Map<String, Flag> flags) {
        Matcher index = IN_LIST.matcher(path);
        if (index.lookingAt()) {
            return flags.values().stream().skip(Integer.parseInt(index.group(1))).findFirst();
        }
        String rest = path.startsWith(IN_OBJECT) ? path.substring(IN_OBJECT.length()) : "";
        return IntStream.iterate(rest.lastIndexOf('.'), end -> end > 0, end -> rest.lastIndexOf('.', end - 1))
                .mapToObj(end -> flags.get(rest.substring(0, end))).filter(Objects::nonNull).findFirst();
    }
}
