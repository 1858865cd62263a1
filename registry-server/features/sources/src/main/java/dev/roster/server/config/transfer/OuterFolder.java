package dev.roster.server.config.transfer;

import dev.roster.server.config.transfer.ImportException.UnusableArchiveException;
import dev.roster.server.config.transfer.SourceOptions.ImportSource;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Detects a single folder that encloses a whole archive, as in GitHub and GitLab downloads
 * ({@code git archive --prefix}, with the commit as the zip comment; {@code archive-zip.c} of git) or in a zipped
 * folder. It is stripped, unless it is itself a Nacos group or an application's folder.
 */
final class OuterFolder {
    private static final Pattern COMMIT = Pattern.compile("[0-9a-f]{40}|[0-9a-f]{64}");
    private static final String SHARED = "application";
    private static final Set<String> DESCRIPTIONS = Set.of(RosterReader.DESCRIPTION, NacosReader.DESCRIPTION,
            NacosReader.OLD_DESCRIPTION);

    private OuterFolder() {}

    /**
     * Returns the folder that is to be left out.
     *
     * @param comment comment of the archive
     * @return null if there is none
     * @throws UnusableArchiveException if only the caller can tell whether it belongs to the names
     */
    static @Nullable String find(List<ArchiveEntry> entries, String comment, SourceOptions options) {
        String folder = entries.isEmpty() ? null : entries.getFirst().firstFolder();
        if (folder == null || !entries.stream().allMatch(entry -> folder.equals(entry.firstFolder()))) {
            return null;
        }
        if (options.keepFolder() != null) {
            return options.keepFolder() ? null : folder;
        }
        List<ArchiveEntry> inside = entries.stream().map(entry -> entry.outOf(folder)).toList();
        if (inside.stream().anyMatch(entry -> DESCRIPTIONS.contains(entry.path()))
                || (NacosReader.hasLayout(inside) && !NacosReader.isGroup(folder))) {
            return folder;
        }
        if (NacosReader.isGroup(folder) || entries.stream().anyMatch(ApolloReader::isNamespace)
                || (options.source() != null && options.source() != ImportSource.FILES)) {
            return null;
        }
        return COMMIT.matcher(comment).matches() || isAround(folder, entries, inside, options) ? folder : null;
    }

    private static boolean isAround(String folder, List<ArchiveEntry> entries, List<ArchiveEntry> inside,
            SourceOptions options) {
        SearchPaths paths = options.searchPaths();
        if (paths != null && entries.stream()
                .anyMatch(entry -> paths.find(entry.folder(), SHARED, options.label()).isPresent())) {
            return false;
        }
        List<ArchiveEntry> documents = inside.stream()
                .filter(entry -> !entry.isHidden() && DocumentFile.of(entry.name()).isPresent()).toList();
        if (documents.isEmpty()) {
            return false;
        }
        boolean others = documents.stream()
                .anyMatch(entry -> !entry.folder().isEmpty() || !(isOf(SHARED, entry) || isOf(folder, entry)));
        if (!others && documents.stream().anyMatch(entry -> isOf(SHARED, entry))) {
            throw new UnusableArchiveException("", "has all documents in the folder " + folder
                    + ", which may be an application's folder or just an enclosing one",
                    "keepFolder to be set: true for the item " + folder + ", false for the item " + SHARED);
        }
        return others;
    }

    private static boolean isOf(String application, ArchiveEntry entry) {
        String name = entry.name();
        return Objects.equals(DocumentFile.of(name).map(DocumentFile::stem).orElse(null), application)
                || name.startsWith(application + "-");
    }
}
