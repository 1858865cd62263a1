package dev.roster.server.protocol.etcd.v2;

import dev.roster.server.protocol.etcd.AdminException;
import dev.roster.server.protocol.etcd.EtcdRoles.Permission;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Permissions in the form of API v2: the keys that may be read and those that may be written, each a key, or a prefix
 * followed by a star.
 */
record PathPatterns(List<KeyRange> read, List<KeyRange> write) {

    static PathPatterns of(List<Permission> permissions) {
        return new PathPatterns(permissions.stream().map(Permission::keys).distinct().toList(),
                permissions.stream().filter(Permission::writes).map(Permission::keys).toList());
    }

    static PathPatterns parse(JsonNode permissions) {
        return new PathPatterns(ranges(permissions.at("/kv/read")), ranges(permissions.at("/kv/write")));
    }

    boolean isEmpty() {
        return read.isEmpty() && write.isEmpty();
    }

    PathPatterns changed(PathPatterns granted, PathPatterns revoked) {
        PathPatterns after = new PathPatterns(merge("read", read, granted.read, revoked.read),
                merge("write", write, granted.write, revoked.write));
        if (after.equals(this)) {
            throw HttpError.ofAuth(400, "Role not updated. Use grant/revoke to update the role.");
        }
        return after;
    }

    /** Rejects write-only keys: a grant cannot express that, and is never widened. */
    List<Permission> toPermissions() {
        if (!write.stream().allMatch(this::reads)) {
            throw AdminException.writeOnly();
        }
        return Stream.concat(read.stream(), write.stream()).distinct()
                .map(keys -> new Permission(keys, write.contains(keys))).toList();
    }

    JsonNode toJson() {
        ObjectNode permissions = Json.object();
        permissions.putObject("kv").putPOJO("read", patterns(read)).putPOJO("write", patterns(write));
        return permissions;
    }

    private boolean reads(KeyRange keys) {
        // Keys and prefixes never overlap in part, so a prefix that holds the first key of one holds all.
        return read.stream().anyMatch(
                readable -> readable.equals(keys) || (!readable.isSingleKey() && readable.contains(keys.from())));
    }

    private @Nullable List<String> patterns(List<KeyRange> ranges) {
        return isEmpty() ? null : ranges.stream().map(PathPatterns::pattern).sorted().toList();
    }

    private static List<KeyRange> merge(String right, List<KeyRange> held, List<KeyRange> granted,
            List<KeyRange> revoked) {
        Set<KeyRange> after = new LinkedHashSet<>(held);
        for (KeyRange keys : granted) {
            if (!after.add(keys)) {
                throw HttpError.ofAuth(409, "Granting duplicate " + right + " permission " + pattern(keys));
            }
        }
        revoked.forEach(after::remove);
        return List.copyOf(after);
    }

    private static List<KeyRange> ranges(JsonNode patterns) {
        return Json.texts(patterns).stream().map(PathPatterns::range).toList();
    }

    private static KeyRange range(String pattern) {
        if (pattern.equals("*")) {
            return KeyRange.ALL;
        }
        return pattern.endsWith("*")
                ? KeyRange.prefix(pattern.substring(0, pattern.length() - 1))
                : KeyRange.of(Key.of(pattern));
    }

    private static String pattern(KeyRange keys) {
        return keys.equals(KeyRange.ALL) ? "*" : keys.from().utf8() + (keys.isSingleKey() ? "" : "*");
    }
}
