package dev.roster.server.config.transfer;

import dev.roster.server.config.ItemDetails;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Release;
import dev.roster.server.config.format.DocumentFormat;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Gives the items of one export the names of the files that they came from. Not thread-safe. */
final class ExportedFiles {
    /** The label in which an import or publication notes an item's file. */
    static final String LABEL = "file";

    private final Map<ItemName, String> followed;
    /** In lower case, since file systems may ignore it. Folders end with a slash. */
    private final Set<String> taken = new HashSet<>();

    /** @param followed the paths in the namespace's repository */
    ExportedFiles(Map<ItemName, String> followed) {
        this.followed = followed;
    }

    /** Returns the details that note a file. */
    static ItemDetails details(String path) {
        return path.length() > ItemDetails.MAX_VALUE_CHARACTERS
                ? ItemDetails.NONE
                : new ItemDetails(new TreeMap<>(Map.of(LABEL, path)), null, null, 0);
    }

    /** Returns the texts of an item's files by path. Users can edit the label, and change the format. */
    Map<String, String> of(Release release, ItemDetails details) {
        DocumentFormat format = release.entry().format();
        String name = release.item().name().value();
        String usual = DocumentFile.nameFor(name, format);
        String path = followed.getOrDefault(release.item().name(), details.labels().getOrDefault(LABEL, usual));
        Map<String, String> parts = new LinkedHashMap<>();
        if (format == DocumentFormat.YAML && followed.isEmpty()) {
            JoinedFiles.split(release.content()).forEach(
                    part -> parts.put(path.substring(0, path.lastIndexOf('/') + 1) + part.name(), part.text()));
        }
        if (!parts.isEmpty() && take(parts.keySet())) {
            return Collections.unmodifiableMap(parts);
        }
        boolean fits = format == DocumentFormat.TEXT
                || DocumentFile.of(path).filter(file -> file.format() != format).isEmpty();
        return Map.of(Stream
                .concat(fits ? Stream.of(path, usual) : Stream.of(usual),
                        Stream.iterate(2, number -> number + 1)
                                .map(number -> DocumentFile.nameFor(name + "~" + number, format)))
                .filter(file -> take(Set.of(file))).findFirst().orElseThrow(), release.content());
    }

    private boolean take(Set<String> paths) {
        List<String> files = paths.stream().map(path -> path.toLowerCase(Locale.ROOT)).toList();
        List<String> folders = files.stream().flatMap(file -> IntStream.range(0, file.length())
                .filter(at -> file.charAt(at) == '/').mapToObj(at -> file.substring(0, at))).toList();
        if (folders.stream().anyMatch(taken::contains) || files.stream()
                .anyMatch(file -> ArchivePath.flaw(file) != null || ("/" + file).contains("/.") || file.endsWith("/")
                        || file.contains(":") || ArchiveReader.AddedFile.reason(file) != null || taken.contains(file)
                        || taken.contains(file + "/"))) {
            return false;
        }
        taken.addAll(files);
        folders.forEach(folder -> taken.add(folder + "/"));
        return true;
    }
}
