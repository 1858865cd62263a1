package dev.roster.console.changes;

import dev.roster.api.Page;
import dev.roster.api.config.ConfigHit;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.Role;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.session.Rights;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The items of a namespace in which a value would be replaced: as many as one change set holds.
 *
 * @param similar how many more have it in another case, or within a longer word
 * @param next the item to go on behind, null if all were looked at
 * @param complete false if the search was given up before its end
 */
record Occurrences(List<Item> items, int similar, @Nullable String next, boolean complete) {
    /** What a change set holds. */
    static final int MAX_ITEMS = 200;
    static final int MAX_BYTES = 1536 * 1024;

    /** A page of the search has 1,000 lines, or reads 8 MiB. */
    private static final int MAX_SEARCHES = 10;
    private static final int HITS_A_SEARCH = 1000;
    private static final int PLACES_SHOWN = 3;

    /** An item that has the value {@code count} times, with the first of these places. */
    record Item(String name, long version, boolean editable, long count, List<Replacement.Place> places) {
        /** Names it in the form. */
        public String key() {
            return name + "@" + version;
        }
    }

    /** Looks in the items whose names come after {@code after}. */
    static Occurrences find(String ns, Replacement replacement, String after, Rights rights, Api api) {
        NavigableSet<String> names = new TreeSet<>();
        String cursor = null;
        int searches = 0;
        do {
            Page<ConfigHit> page = api.list(ApiCall.get("/config-search").query("namespace", ns)
                    .query("text", replacement.value()).query("limit", HITS_A_SEARCH).query("cursor", cursor),
                    ConfigHit.class);
            page.items().stream().map(ConfigHit::name).filter(name -> name.compareTo(after) > 0).forEach(names::add);
            cursor = page.nextCursor();
        } while (cursor != null && ++searches < MAX_SEARCHES);
        return read(names, cursor == null, replacement, rights, new Documents(ns, api));
    }

    private static Occurrences read(NavigableSet<String> names, boolean complete, Replacement replacement,
            Rights rights,
            Documents documents) {
        List<Item> items = new ArrayList<>();
        int similar = 0;
        long bytes = 0;
        String last = null;
        for (String name : names) {
            ConfigItem item = documents.current(name).orElse(null);
            if (item == null) {
                continue;
            }
            bytes += Math.max(item.content().length(), replacement.bytesAfter(item.content()));
            if (last != null && (bytes > MAX_BYTES || items.size() + similar == MAX_ITEMS)) {
                return new Occurrences(items, similar, last, complete);
            }
            long count = replacement.count(item.content());
            if (count == 0) {
                similar++;
            } else {
                items.add(
                        new Item(name, item.version(), rights.may(Role.EDITOR, documents.ns(), Kind.ITEMS, name), count,
                                replacement.places(item.content(), PLACES_SHOWN)));
            }
            last = name;
        }
        return new Occurrences(items, similar, null, complete);
    }

    public long places() {
        return items.stream().mapToLong(Item::count).sum();
    }

    public boolean editable() {
        return items.stream().anyMatch(Item::editable);
    }
}
