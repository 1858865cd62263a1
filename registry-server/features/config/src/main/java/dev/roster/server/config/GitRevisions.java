package dev.roster.server.config;

import dev.roster.server.argument.NamespaceName;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads tags and commits of a namespace's repository without publishing them. Checks no access; may block. */
@FunctionalInterface
public interface GitRevisions {
    GitRevisions NONE = (_, _) -> Optional.empty();

    /**
     * The files of a commit, by their {@linkplain #lookupPath lookup paths}.
     *
     * @param files each as the item that it would be, with its secrets encrypted
     * @param unavailable broken files
     */
    record Snapshot(String commit, Map<String, Release> files, Set<String> unavailable) {}

    /**
     * Returns the files of a label; empty if there is no such tag or commit, or the source does not allow them.
     *
     * @throws ConfigException.GitUnavailableException if it cannot be fetched now
     */
    Optional<Snapshot> find(NamespaceName namespace, String label);

    /** Returns the path under which Spring looks for a file: with a YAML or properties extension in lower case. */
    static String lookupPath(String path) {
        int dot = Math.max(0, path.lastIndexOf('.'));
        String extension = path.substring(dot).toLowerCase(Locale.ROOT);
        return List.of(".yml", ".yaml", ".properties").contains(extension) ? path.substring(0, dot) + extension : path;
    }
}
