package dev.roster.server.capacity;

import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import java.util.List;

/**
 * Whose data a key is. Features name their keys {@code area/[kind/]namespace/name…}.
 *
 * @param namespace in an area without namespaces, the kind of record
 * @param name the service, item or tree; empty for a whole namespace
 * @param large large values are counted apart, so that they cannot use up the share of small ones
 */
record Owner(String area, String namespace, String name, boolean large) {

    static final Owner AUDIT_LOG = new Owner("audit", "", "", false);

    /** The most that a value or a write may take to count as small. */
    static final int SMALL_BYTES = 16 * 1024;

    static Owner of(KeyValue stored) {
        return of(stored.key(), stored.memoryBytes());
    }

    static Owner of(Key key, long bytes) {
        String[] parts = key.utf8().split("[/!]", 6);
        String area = parts[0].startsWith("registry") ? "registry" : parts[0];
        if (area.equals(AUDIT_LOG.area)) {
            return AUDIT_LOG;
        }
        int namespace = switch (area) {
            case "config" -> part(parts, 1).equals("git") ? 3 : 2;
            case "coord" -> 2;
            default -> 1;
        };
        return new Owner(area, part(parts, namespace), part(parts, namespace + 1), bytes > SMALL_BYTES);
    }

    private static String part(String[] parts, int index) {
        return index < parts.length ? parts[index] : "";
    }

    /** Returns this owner and its whole namespace. */
    List<Owner> withNamespace() {
        return isNamespace() ? List.of(this) : List.of(this, new Owner(area, namespace, "", large));
    }

    boolean isNamespace() {
        return name.isEmpty();
    }

    /** The parts of a restore and console sessions have limits of their own. */
    boolean hasShare() {
        return !area.equals("cluster");
    }

    /** Names it for a caller who writes its keys. */
    String describe() {
        String inNamespace = "namespace " + namespace;
        return switch (area) {
            case "registry" -> isNamespace() ? inNamespace : "service " + name + " in " + inNamespace;
            case "config", "coord", "kv" -> isNamespace() ? inNamespace : name + " in " + inNamespace;
            default -> "this kind of data";
        };
    }
}
