package dev.roster.server.config.gray;

import dev.roster.server.config.ItemKey;
import dev.roster.server.config.gray.GrayRelease.Status;

/** An operation on a gray release failed. Nothing was changed. */
public abstract sealed class GrayException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient ItemKey item;
    private final long version;

    GrayException(ItemKey item, long version, String message) {
        super(message);
        this.item = item;
        this.version = version;
    }

    public ItemKey item() {
        return item;
    }

    /** Returns the version that names the gray release. */
    public long version() {
        return version;
    }

    /** The gray release was modified since the caller read it. */
    public static final class GrayReleaseMismatchException extends GrayException {
        private static final long serialVersionUID = 1L;

        private final long currentNumber;

        GrayReleaseMismatchException(ItemKey item, long version, long currentNumber) {
            super(item, version, "gray release " + version + " of item " + item + " has number " + currentNumber);
            this.currentNumber = currentNumber;
        }

        public long currentNumber() {
            return currentNumber;
        }
    }

    /** There is no such gray release, or it is no longer kept. */
    public static final class GrayReleaseNotFoundException extends GrayException {
        private static final long serialVersionUID = 1L;

        GrayReleaseNotFoundException(ItemKey item, long version) {
            super(item, version, "no gray release " + version + " of item " + item);
        }
    }

    /** The operation is not allowed in the gray release's current status. */
    public static final class GrayReleaseStateException extends GrayException {
        private static final long serialVersionUID = 1L;

        private final Status status;
        private final String needed;

        GrayReleaseStateException(GrayRelease release, String needed) {
            super(release.item(), release.version(), "gray release " + release.version() + " of item " + release.item()
                    + " is " + release.status() + ", needed: " + needed);
            this.status = release.status();
            this.needed = needed;
        }

        public Status status() {
            return status;
        }

        /** Returns a description of the required status. */
        public String needed() {
            return needed;
        }
    }
}
