package dev.roster.server.config;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.store.Lineage;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A configuration read or change failed. Nothing was changed. */
public abstract sealed class ConfigException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ConfigException(String message) {
        super(message);
    }

    /** The namespace has reached its item quota. */
    public static final class TooManyItemsException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final transient NamespaceName namespace;
        private final int max;

        TooManyItemsException(NamespaceName namespace, int max) {
            super("namespace " + namespace + " may have " + max + " items");
            this.namespace = namespace;
            this.max = max;
        }

        public NamespaceName namespace() {
            return namespace;
        }

        public int max() {
            return max;
        }
    }

    /** The operation is not possible because the namespace is backed by a Git repository. */
    public static final class FollowsGitException extends ConfigException {
        private static final long serialVersionUID = 1L;

        /** Creates the exception with advice on what to do instead. */
        public FollowsGitException(NamespaceName namespace, String advice) {
            super("Namespace " + namespace + " follows a Git repository: " + advice);
        }
    }

    /** The namespace's Git settings were changed concurrently. */
    public static final class GitMismatchException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final long currentNumber;

        /** Takes the current version number of the settings, 0 if there are none. */
        public GitMismatchException(NamespaceName namespace, long currentNumber) {
            super("The settings of Git in namespace " + namespace + " have number " + currentNumber
                    + ": name it in If-Match, unless it is 0");
            this.currentNumber = currentNumber;
        }

        public long currentNumber() {
            return currentNumber;
        }
    }

    /** The namespace has no secret store of a name. */
    public static final class SecretStoreNotFoundException extends ConfigException {
        private static final long serialVersionUID = 1L;

        public SecretStoreNotFoundException(NamespaceName namespace, String name) {
            super("Namespace " + namespace + " has no secret store " + name);
        }
    }

    /** The settings of a secret store are not the ones that the caller has seen. */
    public static final class SecretStoreMismatchException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final long currentNumber;

        public SecretStoreMismatchException(String name, long currentNumber) {
            super("The settings of the secret store " + name + " have number " + currentNumber
                    + ": name it in If-Match, unless it is 0");
            this.currentNumber = currentNumber;
        }

        public long currentNumber() {
            return currentNumber;
        }
    }

    /** A secret store cannot be bound or removed now; the message says what to do. */
    public static final class SecretStoreException extends ConfigException {
        private static final long serialVersionUID = 1L;

        public SecretStoreException(String message) {
            super(message);
        }
    }

    /** The namespace is not backed by a Git repository. */
    public static final class NotFollowingException extends ConfigException {
        private static final long serialVersionUID = 1L;

        public NotFollowingException(NamespaceName namespace) {
            super("Namespace " + namespace + " follows no Git repository");
        }
    }

    /** The namespace's Git repository is temporarily unavailable. */
    public static final class GitUnavailableException extends ConfigException {
        private static final long serialVersionUID = 1L;

        /** For a failed change. */
        public GitUnavailableException(NamespaceName namespace, String why) {
            super("Nothing was changed in namespace " + namespace + ". " + why);
        }

        /** For a failed read. */
        public GitUnavailableException(String message) {
            super(message);
        }
    }

    /** The item cannot be changed while a gray release of it is running. */
    public static final class GrayReleaseRunningException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final transient ItemKey item;

        GrayReleaseRunningException(ItemKey item) {
            super("a gray release of item " + item + " is in progress");
            this.item = item;
        }

        public ItemKey item() {
            return item;
        }
    }

    /** A document failed validation. */
    public static final class InvalidDocumentException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final DocumentFormat format;
        private final transient DocumentError flaw;
        private final String line;

        InvalidDocumentException(DocumentFormat format, DocumentError flaw, String line) {
            super("line " + flaw.line() + ", column " + flaw.column() + ": " + flaw.problem());
            this.format = format;
            this.flaw = flaw;
            this.line = line;
        }

        /** Returns the declared format. */
        public DocumentFormat format() {
            return format;
        }

        /** Returns the first error. */
        public DocumentError flaw() {
            return flaw;
        }

        /** Returns the text of the line with the error. */
        public String line() {
            return line;
        }
    }

    /** Retries were exhausted by concurrent changes to the item. */
    public static final class ItemContendedException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final transient ItemKey item;

        /** Takes any one of the items involved. */
        public ItemContendedException(ItemKey item) {
            super("item " + item + " is being changed concurrently");
            this.item = item;
        }

        public ItemKey item() {
            return item;
        }
    }

    /** Something that a promotion depends on changed after the comparison that the caller saw. */
    public static final class StaleComparisonException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final long seen;

        /** Takes the revision of the comparison, and a sentence that names the change. */
        public StaleComparisonException(long seen, String change) {
            super(change + " after the comparison. Nothing was promoted: compare again");
            this.seen = seen;
        }

        public long seen() {
            return seen;
        }
    }

    /** The history of an item no longer reaches back to a time. */
    public static final class HistoryPrunedException extends ConfigException {
        private static final long serialVersionUID = 1L;

        HistoryPrunedException(ItemKey item, Instant time) {
            super("The history of " + item + " no longer reaches back to " + time);
        }

        HistoryPrunedException(Instant time, Lineage.Gap gap) {
            super("What was in effect at " + time
                    + " is not known: the restore of a backup has replaced the changes from " + gap.from()
                    + " to " + gap.to());
        }
    }

    /** An undo has conflicts that the request does not resolve, or its preview is out of date. */
    public static final class UndoConflictException extends ConfigException {
        private static final long serialVersionUID = 1L;

        public UndoConflictException(String message) {
            super(message);
        }
    }

    /** The item does not exist or was deleted. */
    public static final class ItemNotFoundException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final transient ItemKey item;

        public ItemNotFoundException(ItemKey item) {
            super("no item " + item);
            this.item = item;
        }

        public ItemKey item() {
            return item;
        }
    }

    /** The version is not an emergency publication, or has already been reviewed. */
    public static final class NothingToReviewException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final transient ItemKey item;
        private final long version;

        NothingToReviewException(ItemKey item, long version) {
            super("version " + version + " of item " + item + " is not waiting for review");
            this.item = item;
            this.version = version;
        }

        public ItemKey item() {
            return item;
        }

        public long version() {
            return version;
        }
    }

    /** The author of an emergency publication may not review it. */
    public static final class OwnReviewException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final transient ItemKey item;
        private final long version;

        OwnReviewException(ItemKey item, long version) {
            super("version " + version + " of item " + item + " must be reviewed by a user other than its publisher");
            this.item = item;
            this.version = version;
        }

        public ItemKey item() {
            return item;
        }

        public long version() {
            return version;
        }
    }

    /** The namespace requires review, so changes must come from an approved change set. */
    public static final class ReviewRequiredException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final transient NamespaceName namespace;

        public ReviewRequiredException(NamespaceName namespace) {
            super("namespace " + namespace + " requires review");
            this.namespace = namespace;
        }

        public NamespaceName namespace() {
            return namespace;
        }
    }

    /** The namespace's rules have changed since the caller read them. */
    public static final class RulesMismatchException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final transient NamespaceName namespace;
        private final long currentNumber;

        RulesMismatchException(NamespaceName namespace, long currentNumber) {
            super("the rules of namespace " + namespace + " have number " + currentNumber);
            this.namespace = namespace;
            this.currentNumber = currentNumber;
        }

        public NamespaceName namespace() {
            return namespace;
        }

        /** Returns the version number of the current rules. */
        public long currentNumber() {
            return currentNumber;
        }
    }

    /** The item's current version is not the expected one. */
    public static final class VersionMismatchException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final transient ItemKey item;
        private final @Nullable Long currentVersion;

        VersionMismatchException(ItemKey item, @Nullable Long currentVersion) {
            super(currentVersion == null
                    ? "item " + item + " does not exist"
                    : "item " + item + " is at " + currentVersion);
            this.item = item;
            this.currentVersion = currentVersion;
        }

        public ItemKey item() {
            return item;
        }

        /** Returns the version that is current, null if the item does not exist. */
        public @Nullable Long currentVersion() {
            return currentVersion;
        }
    }

    /** There is no such version of the item, it is no longer kept, or it records a deletion and so has no content. */
    public static final class VersionNotFoundException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final transient ItemKey item;
        private final long version;

        VersionNotFoundException(ItemKey item, long version) {
            super("no version " + version + " of item " + item + " with content");
            this.item = item;
            this.version = version;
        }

        public ItemKey item() {
            return item;
        }

        public long version() {
            return version;
        }
    }

    /** The item exists, so a change must state the expected version. */
    public static final class VersionRequiredException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final transient ItemKey item;
        private final long currentVersion;

        VersionRequiredException(ItemKey item, long currentVersion) {
            super("item " + item + " exists at version " + currentVersion);
            this.item = item;
            this.currentVersion = currentVersion;
        }

        public ItemKey item() {
            return item;
        }

        public long currentVersion() {
            return currentVersion;
        }
    }
}
