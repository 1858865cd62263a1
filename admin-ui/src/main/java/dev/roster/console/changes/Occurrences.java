package dev.roster.console.changes;

import dev.roster.api.Page;
import dev.roster.api.config.ConfigHit;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.EditedText;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.session.Rights;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The items of a namespace in which a value would be replaced: as many as one change set holds.
 *
 * @param similar how many more have it in another case, within a longer word, or outside values
 * @param rejected the items in which it cannot be replaced
 * @param next the item to go on behind, null if all were looked at
 * @param complete false if the search was given up before its end
 */
record Occurrences(List<Item> items, int similar, List<String> rejected, @Nullable String next, boolean complete) {
    /** What a change set holds. */
    static final int MAX_ITEMS = 200;
    static final int MAX_BYTES = 1536 * 1024;

    /** A page of the search has 1,000 lines, or reads 8 MiB. */
    private static final int MAX_SEARCHES = 10;
    private static final int HITS_A_SEARCH = 1000;

    /** An item that has the value, with its text after the replacement. */
    record Item(String name, long version, boolean editable, EditedText edited) {
        /** Names it in the form. */
        public String key() {
            return name + "@" + version;
        }
    }

    static Occurrences find(String ns, Replacement replacement, Rights rights, Api api) {
        NavigableSet<String> names = new TreeSet<>();
        String cursor = null;
        int searches = 0;
        do {
            Page<ConfigHit> page = api.list(ApiCall.get("/config-search").query("namespace", ns)
                    .query("text", replacement.value()).query("limit", HITS_A_SEARCH).query("cursor", cursor),
                    ConfigHit.class);
            page.items().stream().map(ConfigHit::name).filter(name -> name.compareTo(replacement.after()) > 0)
                    .forEach(names::add);
            cursor = page.nextCursor();
        } while (cursor != null && ++searches < MAX_SEARCHES);
        return read(names, cursor == null, replacement, rights, new Documents(ns, api));
    }

    private static Occurrences read(NavigableSet<String> names, boolean complete, Replacement replacement,
            Rights rights,
            Documents documents) {
        List<Item> items = new ArrayList<>();
        List<String> rejected = new ArrayList<>();
        int similar = 0;
        long bytes = 0;
        String last = null;
        for (String name : names) {
            ConfigItem item = documents.current(name).orElse(null);
            if (item == null) {
                continue;
            }
            EditedText edited = replaced(replacement, item, documents);
            bytes += bytes(edited == null ? item.content() : edited.content());
            if (last != null && (bytes > MAX_BYTES || items.size() + similar + rejected.size() == MAX_ITEMS)) {
                return new Occurrences(items, similar, rejected, last, complete);
            }
            if (edited == null) {
                rejected.add(name);
            } else if (edited.replaced() == 0) {
                similar++;
            } else {
                items.add(
                        new Item(name, item.version(), rights.may(Permission.EDIT_ITEMS, documents.ns(), name),
                                edited));
            }
            last = name;
        }
        return new Occurrences(items, similar, rejected, null, complete);
    }

    private static @Nullable EditedText replaced(Replacement replacement, ConfigItem item, Documents documents) {
        try {
            return replacement.in(item, documents.ns(), documents.api());
        } catch (RefusedException e) {
            if (e.is("property-not-editable") || e.is("invalid-argument")) {
                return null;
            }
            throw e;
        }
    }

    static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    public long places() {
        return items.stream().mapToLong(item -> item.edited.replaced()).sum();
    }

    public boolean editable() {
        return items.stream().anyMatch(Item::editable);
    }
}
