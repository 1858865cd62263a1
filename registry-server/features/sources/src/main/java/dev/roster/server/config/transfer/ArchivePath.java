package dev.roster.server.config.transfer;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Validates archive paths, so that they are safe wherever they would be unpacked. */
public final class ArchivePath {
    private static final String EXPECTED = "names separated by slashes, relative to the archive, without . and ..";
    private static final int DELETE = 0x7F;

    private ArchivePath() {}

    /** Returns a path in a printable, truncated form. */
    static String shown(String path) {
        String printable = path.replaceAll("\\p{Cntrl}", "?");
        return printable.getBytes(StandardCharsets.UTF_8).length > ImportLimits.MAX_PATH_BYTES
                ? printable.substring(0, 64) + "…"
                : printable;
    }

    /** Returns what is wrong with a path, null if nothing is. */
    static @Nullable ImportError flaw(String path) {
        if (path.getBytes(StandardCharsets.UTF_8).length > ImportLimits.MAX_PATH_BYTES) {
            return flawed("has a path of more than " + ImportLimits.MAX_PATH_BYTES + " bytes");
        }
        String file = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        if (file.startsWith("/") || file.matches("[A-Za-z]:.*")) {
            return flawed("has an absolute path");
        }
        if (file.indexOf('\\') >= 0) {
            return flawed("has a backslash in its path");
        }
        if (file.chars().anyMatch(c -> c < ' ' || c == DELETE)) {
            return flawed("has a control character in its path");
        }
        for (String name : file.split("/", -1)) {
            if (name.isEmpty() || name.equals(".") || name.equals("..")) {
                return flawed("has a path with an empty name, . or ..");
            }
        }
        return null;
    }

    private static ImportError flawed(String problem) {
        return ImportError.of(problem, EXPECTED);
    }
}
