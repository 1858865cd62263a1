package dev.roster.console.catalog;

import dev.roster.api.config.ConfigItem;
import dev.roster.client.flags.FlagSet;
import dev.roster.console.gateway.Api;
import java.util.List;
import java.util.stream.Stream;

/** The texts of a flag set in two environments; empty where it does not exist. */
record ComparedFlags(String set, String item, String left, String right) {

    /** Returns the sets that the compared application reads, as far as the user may read them on both sides. */
    static List<ComparedFlags> of(Sides sides, Api api) {
        if (!sides.hasApplication()) {
            return List.of();
        }
        return Stream.of(sides.left().target().application(), FlagSet.SHARED).distinct().flatMap(set -> {
            String item = FlagSet.ITEM_PREFIX + set;
            return Catalog.ifVisible(
                    () -> new ComparedFlags(set, item, text(api, sides.left(), item), text(api, sides.right(), item)))
                    .stream();
        }).toList();
    }

    private static String text(Api api, Sides.Side side, String item) {
        return new Catalog(api, side.namespace()).current(item).map(ConfigItem::content).orElse("");
    }
}
