package dev.roster.console.keys;

import dev.roster.api.Page;
import dev.roster.api.kv.KeyChange;
import dev.roster.api.kv.KeyEntry;
import dev.roster.api.kv.KeyLease;
import dev.roster.api.kv.KeyListing;
import dev.roster.api.kv.KeyText;
import dev.roster.api.kv.KeyWritten;
import dev.roster.api.kv.KeysDeleted;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The keys of one kind of client in a namespace, as the API gives them to one user. */
record Tree(Api api, String namespace, String name) {
    /** Roster's own, and that of etcd v3. */
    static final String OWN = "keys";

    /** The other one that can be changed here. */
    static final String CONSUL = "consul";

    /** Of a value, more than a row has room for. */
    private static final int ROW_BYTES = 120;
    private static final int HISTORY_ROWS = 20;
    private static final String KEYS = "/namespaces/{namespace}/keys";
    /** With the key in the query, since no path can carry every key. */
    private static final String KEY = KEYS + "/-";

    /** The directory in which a key or a directory lies, with its slash; empty at the top. */
    static String parentOf(String path) {
        return path.substring(0, path.lastIndexOf('/', path.length() - 2) + 1);
    }

    /** A key as the names of grants are compared with it. */
    static String unescaped(String key) {
        return new String(KeyText.bytes(key), StandardCharsets.UTF_8);
    }

    /** Asks for keys with the beginnings of their values. */
    ApiCall below(String prefix, int limit) {
        return read(KEYS).query("prefix", prefix).query("limit", limit).query("valueBytes", ROW_BYTES);
    }

    KeyListing list(ApiCall call) {
        return api.ask(call, KeyListing.class);
    }

    /** Asks for a key at a revision, or as it is now. */
    ApiCall key(String key, @Nullable Long revision) {
        return read(KEY).query("key", key).query("revision", revision);
    }

    Optional<KeyEntry> find(ApiCall key) {
        return api.find(key, KeyEntry.class, "key-not-found");
    }

    Page<KeyChange> history(String key, @Nullable String cursor) {
        return api.list(read("/namespaces/{namespace}/key-history").query("key", key).query("valueBytes", ROW_BYTES)
                .query("limit", HISTORY_ROWS).query("cursor", cursor), KeyChange.class);
    }

    Optional<KeyLease> lease(String id) {
        return api.find(ApiCall.get("/namespaces/{namespace}/key-leases/{lease}", namespace, id), KeyLease.class,
                "lease-not-found");
    }

    KeyWritten put(KeyForm form) {
        return api.ask(
                ApiCall.put(KEY, namespace).query("tree", name).query("key", form.key()).query("ttl", form.timeToLive())
                        .query("lease", form.keepsLease() ? "keep" : null).replacing(form.replaces()).body(form.value())
                        .once(),
                KeyWritten.class);
    }

    void delete(String key, long modRevision) {
        api.tell(ApiCall.delete(KEY, namespace).query("tree", name).query("key", key).replacing(modRevision).once());
    }

    long deleteBelow(String prefix, long unchangedSince) {
        return api.ask(ApiCall.delete(KEYS, namespace).query("tree", name).query("prefix", prefix)
                .query("unchangedSince", unchangedSince)
                .once(), KeysDeleted.class).deleted();
    }

    private ApiCall read(String path) {
        return ApiCall.get(path, namespace).query("tree", name);
    }
}
