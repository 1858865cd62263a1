package dev.roster.server.config.transfer;

import dev.roster.server.config.transfer.ImportException.UnusableArchiveException;
import dev.roster.server.config.transfer.SourceOptions.ImportSource;
import java.util.List;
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
    static @Nullable String find(List<ArchiveEntry> entries, String comment, SourceOptions options,
            Destination destination) {
        String folder = entries.isEmpty() ? null : entries.getFirst().firstFolder();
        if (folder == null || !entries.stream().allMatch(entry -> folder.equals(entry.firstFolder()))) {
            return null;
        }
        if (options.keepFolder() != null) {
            return options.keepFolder() ? null : folder;
        }
        // The caller has packed a folder that it knows, or this is the folder of a project's sources.
        if (options.location().folder() != null || folder.equals("src")) {
            return null;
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
        return COMMIT.matcher(comment).matches() || isAround(folder, entries, inside, options, destination)
                ? folder
                : null;
    }

    private static boolean isAround(String folder, List<ArchiveEntry> entries, List<ArchiveEntry> inside,
            SourceOptions options, Destination destination) {
        SearchPaths paths = options.searchPaths();
        if (paths != null && entries.stream()
                .anyMatch(entry -> paths.find(entry.folder(), FileNames.SHARED, options.label()).isPresent())) {
            return false;
        }
        return inside.stream()
                .anyMatch(entry -> !entry.isHidden() && DocumentFile.of(entry.name())
                        .filter(file -> !entry.folder().isEmpty() || !FileNames.isOf(folder, file.stem())).isPresent())
                && new FileNames(options, destination).folderInNames(folder, inside).isEmpty();
    }
}
