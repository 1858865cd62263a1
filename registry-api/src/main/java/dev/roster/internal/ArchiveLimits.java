package dev.roster.internal;

/** The limits of an imported archive that a client can check before it uploads one. */
public final class ArchiveLimits {
    public static final int MAX_ARCHIVE_BYTES = 32 * 1024 * 1024;
    public static final int MAX_ENTRIES = 20_000;

    private ArchiveLimits() {}
}
