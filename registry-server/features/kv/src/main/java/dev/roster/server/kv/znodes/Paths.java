package dev.roster.server.kv.znodes;

import dev.roster.server.kv.znodes.ZnodeException.Reason;
import java.nio.charset.StandardCharsets;

/** The rules for paths of znodes. */
final class Paths {

    static final String ROOT = "/";

    /**
     * Limit (ZooKeeper): Size of a path.
     *
     * <p>What a key of the store has room for behind the longest prefix of the {@link Layout}.
     */
    static final int MAX_BYTES = 3900;

    private Paths() {}

    /** Rejects a path that ZooKeeper would reject, or that is too long. */
    static String checked(String path) {
        String closed = path + "/";
        ZnodeException.require(
                path.equals(ROOT) || (path.startsWith(ROOT) && !closed.contains("//") && !closed.contains("/./")
                        && !closed.contains("/../") && hasOnlyAllowedCharacters(path) && bytesOf(path) <= MAX_BYTES),
                Reason.BAD_ARGUMENTS);
        return path;
    }

    private static boolean hasOnlyAllowedCharacters(String path) {
        for (int i = 0; i < path.length(); i++) {
            char one = path.charAt(i);
            if (Character.isISOControl(one) || (one >= 0xD800 && one <= 0xF8FF) || one >= 0xFFF0) {
                return false;
            }
        }
        return true;
    }

    static int bytesOf(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** The root is its own parent. */
    static String parent(String path) {
        return path.substring(0, Math.max(1, path.lastIndexOf('/')));
    }

    /** Returns what the paths of all descendants begin with. */
    static String below(String path) {
        return path.equals(ROOT) ? ROOT : path + "/";
    }
}
