package dev.roster.server.config.transfer;

import dev.roster.server.config.transfer.ImportException.UnusableArchiveException;
import java.util.List;

/** Reads the export layout of one product. */
@FunctionalInterface
interface SourceReader {

    /**
     * Reads the files of an archive, recording each as an item, as malformed or as ignored.
     *
     * @throws UnusableArchiveException if the archive as a whole does not have the expected layout
     */
    void read(List<ArchiveEntry> entries, SourceOptions options, Findings findings);
}
