package dev.roster.server.rollout.flags;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.roster.client.flags.FlagDocument;
import dev.roster.client.flags.FlagJson;
import dev.roster.client.flags.FlagSet;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.format.DocumentFormat;
import java.util.List;

/** Finds the items that are flag sets, and compiles each content once. Checks no access. Thread-safe. */
public final class CompiledSets {

    /** A compiled set takes some tens of bytes for each character. */
    private static final int MAX_CACHED_CHARACTERS = 4 * 1024 * 1024;
    private static final int LEAST_WEIGHT = 256;

    private final Cache<String, Cached> byHash = Caffeine.newBuilder().executor(Runnable::run)
            .maximumWeight(MAX_CACHED_CHARACTERS).weigher((String _, Cached cached) -> cached.weight).build();

    private record Cached(FlagSet set, int weight) {}

    /** Returns the current version's flags; none if the item does not exist. */
    FlagSet get(ConfigView view, ItemKey item) {
        return view.findLast(item).filter(last -> last.action() != ReleaseEntry.Action.DELETED)
                .map(last -> byHash.get(last.contentHash(), _ -> compile(view.getRelease(item))).set)
                .orElse(FlagSet.EMPTY);
    }

    private static Cached compile(Release release) {
        FlagSet set = FlagSet.parse(release.content());
        int metadata = set.flags().values().stream().mapToInt(flag -> flag.metadata().size()).sum();
        // Aliases make a set larger than its text.
        String expanded = set.readable() && release.entry().format() == DocumentFormat.YAML
                ? FlagJson.compact(FlagDocument.read(release.content()).fields())
                : release.content();
        return new Cached(set, LEAST_WEIGHT + expanded.length() + metadata);
    }

    static List<ConfigView.ItemPage.Entry> list(ConfigView view, NamespaceName namespace) {
        return view.items(namespace, FlagSet.ITEM_PREFIX, null, item -> isFlagSet(item.name().value()),
                Integer.MAX_VALUE - 1).items();
    }

    static boolean isFlagSet(String item) {
        return item.startsWith(FlagSet.ITEM_PREFIX) && FlagSet.isName(item.substring(FlagSet.ITEM_PREFIX.length()));
    }

    static ItemKey item(NamespaceName namespace, String set) {
        if (!FlagSet.isName(set)) {
            throw new InvalidArgumentException("set", set, FlagSet.NAME_FORM);
        }
        return new ItemKey(namespace, new ItemName(FlagSet.ITEM_PREFIX + set));
    }

    static String name(ItemKey item) {
        return item.name().value().substring(FlagSet.ITEM_PREFIX.length());
    }
}
