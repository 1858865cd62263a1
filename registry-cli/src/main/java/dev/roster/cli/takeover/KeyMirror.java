package dev.roster.cli.takeover;

import dev.roster.cli.command.Refused;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Copies keys of Consul with their flags. Each write is a check-and-set on the index that was read, so none overwrites
 * a concurrent change. Keys that a session holds on either side are left alone: a lock means nothing at another server.
 *
 * @param overwrite whether keys with other content are replaced
 * @param delete whether keys that only the target has are deleted
 */
record KeyMirror(ForeignServer source, ForeignServer target, String prefix, boolean overwrite,
        boolean delete) implements Mirror {

    private record Key(String name, String base64, String flags, long index, boolean locked) {

        boolean hasContentOf(Key other) {
            return base64.equals(other.base64) && flags.equals(other.flags);
        }
    }

    @Override
    public List<Step> plan() throws Refused {
        Map<String, Key> wanted = read(source);
        // Consul lists no keys to a token without read access.
        if (wanted.isEmpty()) {
            throw new Refused(source + " shows no keys that begin with '" + prefix
                    + "'. Check --from, --prefix and --from-credentials.");
        }
        Map<String, Key> present = read(target);
        List<Step> steps = new ArrayList<>();
        wanted.forEach((name, key) -> {
            Key old = present.remove(name);
            if (old == null || !old.hasContentOf(key)) {
                steps.add(copying(key, old));
            }
        });
        present.values().stream().filter(key -> delete && !key.locked)
                .forEach(key -> steps.add(new Step("delete " + key.name,
                        () -> write("DELETE", path(key.name) + "?cas=" + key.index, new byte[0]))));
        return steps;
    }

    private Step copying(Key key, @Nullable Key old) {
        if (key.locked || (old != null && old.locked)) {
            return new Step("skip " + key.name + ": a session holds it", null);
        }
        if (old != null && !overwrite) {
            return new Step("skip " + key.name + ": it has other content, which --overwrite replaces", null);
        }
        String path = path(key.name) + "?flags=" + key.flags + "&cas=" + (old == null ? 0 : old.index);
        return new Step((old == null ? "add " : "update ") + key.name,
                () -> write("PUT", path, Base64.getDecoder().decode(key.base64)));
    }

    private void write(String method, String path, byte[] value) throws Refused {
        if (!target.send(method, path, value).asBoolean(false)) {
            throw new Refused("it was changed concurrently");
        }
    }

    private Map<String, Key> read(ForeignServer server) throws Refused {
        JsonNode entries = server.ifPresent("GET", path(prefix) + "?recurse");
        if (!entries.isArray() && !entries.isMissingNode()) {
            throw server.misunderstood();
        }
        Map<String, Key> keys = new TreeMap<>();
        for (JsonNode entry : entries) {
            String name = entry.path("Key").asString("");
            keys.put(name,
                    new Key(name, entry.path("Value").asString(""), entry.path("Flags").asString("0"),
                            entry.path("ModifyIndex").asLong(0),
                            !entry.path("Session").asString("").isEmpty()));
        }
        return keys;
    }

    private static String path(String key) {
        return "/v1/kv/" + ForeignServer.segment(key).replace("%2F", "/");
    }
}
