package dev.roster.server.kv.etcd2;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.server.argument.InvalidArgumentException;
import java.util.ArrayList;
import java.util.List;

/**
 * The path of a node.
 *
 * @param text each name after a slash, such as {@code /a/b}; empty for the root
 */
public record NodePath(String text) {

    /** The directory that always exists. */
    public static final NodePath ROOT = new NodePath("");

    /**
     * Limit (etcd): Size of a v2 key.
     *
     * <p>Longest path, in UTF-8: half of what a key of the store may have.
     */
    static final int MAX_BYTES = 2048;

    /**
     * Limit (etcd): Levels of a v2 key.
     *
     * <p>One transaction creates all directories on a path, and listings recurse.
     */
    static final int MAX_DEPTH = 64;

    /** Rejects a malformed, too long or too deep path with {@link InvalidArgumentException}. */
    public NodePath {
        if (!text.isEmpty() && (!text.startsWith("/") || text.endsWith("/") || text.contains("//"))) {
            throw new InvalidArgumentException("key", text, "a name after each slash, such as /a/b");
        }
        int bytes = text.getBytes(UTF_8).length;
        if (bytes > MAX_BYTES) {
            throw new InvalidArgumentException("key", bytes + " bytes", "at most " + MAX_BYTES + " bytes");
        }
        long depth = text.chars().filter(c -> c == '/').count();
        if (depth > MAX_DEPTH) {
            throw new InvalidArgumentException("key", depth + " levels", "at most " + MAX_DEPTH + " levels");
        }
    }

    public boolean isRoot() {
        return text.isEmpty();
    }

    NodePath child(String name) {
        return new NodePath(below() + name);
    }

    /** Returns what the paths of all descendants begin with. */
    String below() {
        return text + "/";
    }

    boolean isBelow(NodePath directory) {
        return text.startsWith(directory.below());
    }

    /** Returns whether any path segment below the given directory begins with an underscore. */
    boolean isHiddenFrom(NodePath directory) {
        return text.indexOf("/_", directory.text.length()) >= 0;
    }

    /** Returns the ancestor directories, root first. */
    List<NodePath> ancestors() {
        List<NodePath> ancestors = new ArrayList<>();
        for (int slash = text.indexOf('/'); slash >= 0; slash = text.indexOf('/', slash + 1)) {
            ancestors.add(new NodePath(text.substring(0, slash)));
        }
        return ancestors;
    }
}
