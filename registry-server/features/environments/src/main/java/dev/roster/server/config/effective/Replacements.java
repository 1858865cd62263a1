package dev.roster.server.config.effective;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ChangePlan;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Release;
import dev.roster.server.config.edit.PropertyEditException;
import dev.roster.server.config.edit.ValueReplacement;
import dev.roster.server.config.effective.ConfigSearch.SearchPage;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.git.GitSource.Edits;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Store;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Replaces a value in as many items as one change set holds, and stores nothing. Thread-safe; uses the local replica. */
public final class Replacements {
    private static final int MAX_SEARCHES = 10;
    private static final int HITS_A_SEARCH = 1000;

    private final Store store;

    public Replacements(Store store) {
        this.store = store;
    }

    public record Replaced(Release before, ValueReplacement.Result result) {}

    /**
     * The edited items, by name.
     *
     * @param similar how many more have the value where it is not replaced
     * @param rejected the items in which it cannot be replaced
     * @param next the item to go on behind, null if all were looked at
     * @param complete false if the search was given up before its end
     */
    public record Page(List<Replaced> items, int similar, List<ItemName> rejected, @Nullable ItemName next,
            boolean complete) {}

    /** Edits the current versions in which a search finds the value, beginning behind a name. */
    public Page search(Caller caller, NamespaceName namespace, String value, String after,
            Function<DocumentFormat, ValueReplacement> replacement) {
        NavigableSet<ItemName> names = new TreeSet<>();
        SearchPage.Position position = null;
        int searches = 0;
        do {
            SearchPage page = new ConfigSearch(store).search(caller, new SearchQuery(namespace, value, null),
                    HITS_A_SEARCH, position);
            page.hits().stream().map(hit -> hit.item().name()).filter(name -> name.value().compareTo(after) > 0)
                    .forEach(names::add);
            position = page.next();
        } while (position != null && ++searches < MAX_SEARCHES);
        ConfigView view = new ConfigView(store.view());
        return edit(names.stream().flatMap(name -> view.findRelease(new ItemKey(namespace, name)).stream()),
                replacement,
                false, position == null);
    }

    /**
     * Edits given versions.
     *
     * @throws PropertyEditException if the value cannot be replaced in one
     */
    public Page in(Caller caller, NamespaceName namespace, Map<String, Long> versions,
            Function<DocumentFormat, ValueReplacement> replacement) {
        ConfigView view = new ConfigView(store.view());
        return edit(new TreeMap<>(versions).entrySet().stream().map(one -> {
            ItemKey item = new ItemKey(namespace, new ItemName(one.getKey()));
            caller.require(Role.READER, item.place());
            return view.getRelease(item, one.getValue());
        }), replacement, true, true);
    }

    /** @param chosen whether the caller wants every one of these versions */
    private static Page edit(Stream<Release> versions, Function<DocumentFormat, ValueReplacement> replacement,
            boolean chosen, boolean complete) {
        List<Replaced> items = new ArrayList<>();
        List<ItemName> rejected = new ArrayList<>();
        int similar = 0;
        long bytes = 0;
        ItemName last = null;
        for (Release version : (Iterable<Release>) versions::iterator) {
            ValueReplacement.Result result = null;
            try {
                result = replacement.apply(version.entry().format()).in(version.content());
            } catch (PropertyEditException | InvalidArgumentException e) {
                if (chosen) {
                    throw e;
                }
            }
            bytes += (result == null ? version.content() : result.content()).getBytes(StandardCharsets.UTF_8).length;
            if (last != null && (bytes > ChangePlan.MAX_CONTENT_BYTES
                    || items.size() + similar + rejected.size() == ChangePlan.MAX_CHANGES)) {
                return new Page(items, similar, rejected, last, complete);
            }
            last = version.item().name();
            if (result == null) {
                rejected.add(last);
            } else if (result.count() == 0 && !chosen) {
                similar++;
            } else {
                items.add(new Replaced(version, result));
            }
        }
        return new Page(items, similar, rejected, null, complete);
    }
}
