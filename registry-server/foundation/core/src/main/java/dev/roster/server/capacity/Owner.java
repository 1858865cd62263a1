package dev.roster.server.capacity;

import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Whose data a key is. Features name their keys {@code area/[kind/]namespace/name…}.
 *
 * @param namespace in an area without namespaces, the kind of record
 * @param name the service, the item, or a tree with the top folder of its keys; empty for a whole namespace
 * @param large large values are counted apart, so that they cannot use up the share of small ones
 */
record Owner(String area, String namespace, String name, boolean large) {

    static final Owner AUDIT_LOG = new Owner("audit", "", "", false);

    /** The most that a value or a write may take to count as small. */
    static final int SMALL_BYTES = 16 * 1024;

    /** A caller who has added less than this many shares, on all members together, may write beyond an owner's part. */
    static final int MODEST_SHARES = 2;

    private static final String KEYS = "kv";
    private static final String INTERNAL = " (internal)";
    private static final Pattern SEPARATOR = Pattern.compile("[/!]");
    private static final Pattern TREE_KEY = Pattern.compile("kv/([^/]*)/([^/!]*)(?:(!)|/(/?[^/]{1,64}/)?)");
    private static final Pattern UNPRINTABLE = Pattern.compile("\\p{C}");

    static Owner of(KeyValue stored) {
        return of(stored.key(), stored.memoryBytes());
    }

    static Owner of(Key key, long bytes) {
        String text = key.utf8();
        Matcher tree = TREE_KEY.matcher(text);
        if (tree.lookingAt()) {
            String folder = tree.group(4) == null ? "" : ":" + UNPRINTABLE.matcher(tree.group(4)).replaceAll("?");
            return new Owner(KEYS, tree.group(1), tree.group(2) + (tree.group(3) == null ? folder : INTERNAL),
                    bytes > SMALL_BYTES);
        }
        String[] parts = SEPARATOR.split(text, 6);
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

    /** Returns its part of a reserve. A folder of keys has less, because its internal records count for the namespace alone. */
    int shares() {
        if (isNamespace() || name.endsWith(INTERNAL)) {
            return 4;
        }
        return area.equals(KEYS) ? 1 : 2;
    }

    /** The parts of a restore and console sessions have limits of their own in memory. */
    boolean limitsItself() {
        return area.equals("cluster");
    }

    /** Names it for a caller who writes its keys. */
    String describe() {
        String inNamespace = "namespace " + namespace;
        return switch (area) {
            case "registry" -> isNamespace() ? inNamespace : "service " + name + " in " + inNamespace;
            case "config", "coord", KEYS -> isNamespace() ? inNamespace : name + " in " + inNamespace;
            default -> "this kind of data";
        };
    }
}
