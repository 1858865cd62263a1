package dev.roster.server.config.transfer;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.store.ReadView;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The files of namespaces that follow Git. There the repository's settings decide which item a file is. */
public interface RepositoryFiles {
    /**
     * The item of a file.
     *
     * @param isDocument whether it must be valid in its format; other files may be templates
     * @param isPublished whether the applied commit has the file
     */
    record FileItem(ItemName name, DocumentFormat format, boolean isDocument, boolean isPublished) {}

    /**
     * Returns the items that a commit of these files would have, by path; empty if the namespace does not follow Git.
     * Files that Git sync leaves out have no entry.
     *
     * @param paths from the top of the repository, or from the folder that is followed
     * @param all whether the commit would have no other files
     */
    Optional<Map<String, FileItem>> items(ReadView view, NamespaceName namespace, List<String> paths, boolean all);

    /** Returns the paths of the published files, by item. */
    Map<ItemName, String> paths(ReadView view, NamespaceName namespace);
}
