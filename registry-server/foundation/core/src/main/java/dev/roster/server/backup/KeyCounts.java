package dev.roster.server.backup;

import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import java.util.List;

/**
 * Counts services, instances, items, users and keys from the store's keys, in order. The key prefixes are part of the
 * stored format and the same in backups of every version. Not thread-safe.
 */
public final class KeyCounts {

    private static final Key REGISTRY = Key.of("registry/");
    private static final Key ITEMS = Key.of("config/head/");
    private static final Key USERS = Key.of("security/user/");
    private static final Key KEYS = Key.of("kv/");
    private static final int READ_AT_ONCE = 1_000;

    private final Key wantedUser;
    private String lastService = "";
    private long services;
    private long instances;
    private long items;
    private long users;
    private long keys;
    private boolean hasUser;

    /** @param user name of a user to look for */
    KeyCounts(String user) {
        this.wantedUser = Key.of(USERS.utf8() + user);
    }

    static KeyCounts of(ReadView view, String user) {
        KeyCounts census = new KeyCounts(user);
        for (Key prefix : List.of(ITEMS, KEYS, REGISTRY, USERS)) {
            KeyRange range = KeyRange.prefix(prefix);
            List<KeyValue> keys = view.read(range, READ_AT_ONCE).keys();
            while (!keys.isEmpty()) {
                keys.forEach(census::add);
                keys = view.read(range.after(keys.getLast().key()), READ_AT_ONCE).keys();
            }
        }
        return census;
    }

    void add(KeyValue entry) {
        Key key = entry.key();
        if (key.startsWith(ITEMS)) {
            items++;
        } else if (key.startsWith(USERS)) {
            users++;
            hasUser |= key.equals(wantedUser);
        } else if (key.startsWith(KEYS)) {
            // Client keys begin with kv/<namespace>/<tree>/, internal ones with kv/<namespace>/<tree>!.
            int tree = key.indexOf('/', KEYS.size()) + 1;
            int slash = key.indexOf('/', tree);
            int mark = key.indexOf('!', tree);
            keys += slash >= 0 && (mark < 0 || slash < mark) ? 1 : 0;
        } else if (key.startsWith(REGISTRY)) {
            // registry/<namespace>/<service>! is the definition; an instance has its id behind that.
            String text = key.utf8();
            String service = text.substring(0, text.indexOf('!') + 1);
            services += service.equals(lastService) ? 0 : 1;
            instances += service.equals(text) ? 0 : 1;
            lastService = service;
        }
    }

    /** Returns how many services are defined or have an instance. */
    public long services() {
        return services;
    }

    public long instances() {
        return instances;
    }

    /** Returns how many items of configuration there are, without deleted ones. */
    public long items() {
        return items;
    }

    /** Returns how many keys clients have, in all trees. */
    public long keys() {
        return keys;
    }

    public long users() {
        return users;
    }

    /** Returns whether the user that was looked for is among them. */
    public boolean hasUser() {
        return hasUser;
    }
}
