package dev.roster.server.render;

import dev.roster.api.kv.KeyEntry;
import org.jspecify.annotations.Nullable;

/** The trees of keys that templates read, each with a function for one key and one for a prefix. */
enum KeyTree {
    KEYS(null, "key"), CONSUL("consul", "consulKey"), ETCD_V2("etcd-v2", "etcd2Key");

    /** Its name in the API; null for the default, which servers of all versions accept. */
    final @Nullable String label;
    final String function;

    KeyTree(@Nullable String label, String function) {
        this.label = label;
        this.function = function;
    }

    /** Returns a key as it is stored. The clients of Consul and etcd v2 take it with or without a leading slash. */
    String normalize(String key) {
        String bare = key.startsWith("/") ? key.substring(1) : key;
        return switch (this) {
            case KEYS -> key;
            case CONSUL -> bare;
            case ETCD_V2 -> "/" + bare;
        };
    }

    boolean isDirectory(KeyEntry entry) {
        return this != KEYS && entry.key().endsWith("/") && "".equals(entry.value());
    }
}
