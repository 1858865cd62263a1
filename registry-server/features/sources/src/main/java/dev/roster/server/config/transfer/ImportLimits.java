package dev.roster.server.config.transfer;

import dev.roster.internal.ArchiveLimits;
import dev.roster.server.config.ChangePlan;
import dev.roster.server.config.Publication;

/** The size limits of imports. */
public final class ImportLimits {

    /**
     * Limit (Configuration): Size of an imported archive; a member runs one import at a time.
     *
     * <p>Far more than the importable documents take when compressed.
     */
    public static final int MAX_ARCHIVE_BYTES = ArchiveLimits.MAX_ARCHIVE_BYTES;

    /** Limit (Configuration): Entries of an imported archive. */
    public static final int MAX_ENTRIES = ArchiveLimits.MAX_ENTRIES;

    /** Largest entry that is read as a document. */
    public static final int MAX_DOCUMENT_BYTES = Publication.MAX_CONTENT_BYTES;

    /** Maximum size of a manifest: {@link #MAX_ITEMS} entries with a few words each. */
    static final int MAX_DESCRIPTION_BYTES = 4 * 1024 * 1024;

    /**
     * Limit (Configuration): Unpacked size of an import, of which 32 MiB may be changes.
     *
     * <p>Maximum total unpacked size, so that two such imports fit a small heap.
     */
    static final int MAX_UNPACKED_BYTES = 64 * 1024 * 1024;

    /** Longest path of an entry, in bytes. */
    static final int MAX_PATH_BYTES = 1024;

    /** Limit (Configuration): Items of an import. */
    public static final int MAX_ITEMS = ChangePlan.Size.PARTS.maxChanges();

    private ImportLimits() {}
}
