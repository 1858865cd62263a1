package dev.roster.server.config.transfer;

import dev.roster.server.config.transfer.ImportException.UnusableArchiveException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Unpacks a zip within the limits of an import, for other packages. */
public final class ZipFiles {
    private ZipFiles() {}

    /**
     * Returns the contents of the selected files by path; empty for one that is larger than a document.
     *
     * @throws ImportException if the archive is damaged or too large, or has a selected entry that is no plain file
     */
    public static SortedMap<String, Optional<byte[]>> read(byte[] archive, Predicate<String> selected) {
        SortedMap<String, Optional<byte[]>> files = new TreeMap<>();
        for (ArchiveEntry entry : ZipArchive.read(archive, null).entries()) {
            ImportError flaw = entry.flaw();
            if (!selected.test(entry.path())) {
                continue;
            }
            if (flaw != null) {
                throw new UnusableArchiveException(entry.place(), flaw.problem(), flaw.expected());
            }
            try {
                files.put(entry.path(), Optional.of(entry.content().read(ImportLimits.MAX_DOCUMENT_BYTES)));
            } catch (MalformedEntryException e) {
                files.put(entry.path(), Optional.empty());
            }
        }
        return files;
    }
}
