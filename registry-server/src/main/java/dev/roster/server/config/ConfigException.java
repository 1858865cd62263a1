package dev.roster.server.config;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentFormat;
import org.jspecify.annotations.Nullable;

/** Why a question about configuration was not answered or a change not made. Nothing was changed. */
public abstract sealed class ConfigException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ConfigException(String message) {
        super(message);
    }

    /** The namespace has as many items as its quota allows. Nothing was changed. */
    public static final class TooManyItemsException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final transient NamespaceName namespace;
        private final int max;

        TooManyItemsException(NamespaceName namespace, int max) {
            super("namespace " + namespace + " may have " + max + " items");
            this.namespace = namespace;
            this.max = max;
        }

        /** Returns the namespace. */
        public NamespaceName namespace() {
            return namespace;
        }

        /** Returns the most that it may have. */
        public int max() {
            return max;
        }
    }

    /** The namespace follows a Git repository, and what was asked for does not go with that. */
    public static final class FollowsGitException extends ConfigException {
        private static final long serialVersionUID = 1L;

        /** Says why not, and what to do instead. */
        public FollowsGitException(NamespaceName namespace, String advice) {
            super("Namespace " + namespace + " follows a Git repository: " + advice);
        }
    }

    /** What a namespace follows was set by somebody else meanwhile. */
    public static final class GitMismatchException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final long currentNumber;

        /** Names the number of the settings, 0 if there are none. */
        public GitMismatchException(NamespaceName namespace, long currentNumber) {
            super("The settings of Git in namespace " + namespace + " have number " + currentNumber
                    + ": name it in If-Match, unless it is 0");
            this.currentNumber = currentNumber;
        }

        /** Returns the number of the settings. */
        public long currentNumber() {
            return currentNumber;
        }
    }

    /** The namespace follows no Git repository. */
    public static final class NotFollowingException extends ConfigException {
        private static final long serialVersionUID = 1L;

        /** Names the namespace. */
        public NotFollowingException(NamespaceName namespace) {
            super("Namespace " + namespace + " follows no Git repository");
        }
    }

    /** The repository of a namespace cannot be worked with now; it may be later. */
    public static final class GitUnavailableException extends ConfigException {
        private static final long serialVersionUID = 1L;

        /** Says why. */
        public GitUnavailableException(NamespaceName namespace, String why) {
            super("Nothing was changed in namespace " + namespace + ". " + why);
        }

        /** Says why a read cannot be answered. */
        public GitUnavailableException(String message) {
            super(message);
        }
    }

    /** A gray release of the item runs, so nothing else is changed of it until that has ended. */
    public static final class GrayReleaseRunningException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final transient ItemKey item;

        GrayReleaseRunningException(ItemKey item) {
            super("a gray release of item " + item + " runs");
            this.item = item;
        }

        /** Returns the item. */
        public ItemKey item() {
            return item;
        }
    }

    /** A document is not what its format says. */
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

        /** Returns the format that the document was said to have. */
        public DocumentFormat format() {
            return format;
        }

        /** Returns the first thing that is wrong. */
        public DocumentError flaw() {
            return flaw;
        }

        /** Returns the text of the line that the flaw is in. */
        public String line() {
            return line;
        }
    }

    /** Others changed the item again and again at the same time. */
    public static final class ItemContendedException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final transient ItemKey item;

        /** Names one of the items. */
        public ItemContendedException(ItemKey item) {
            super("item " + item + " is being changed by others at the same time");
            this.item = item;
        }

        /** Returns the item. */
        public ItemKey item() {
            return item;
        }
    }

    /** There is no such item, or not any more. */
    public static final class ItemNotFoundException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final transient ItemKey item;

        ItemNotFoundException(ItemKey item) {
            super("no item " + item);
            this.item = item;
        }

        /** Returns the item. */
        public ItemKey item() {
            return item;
        }
    }

    /** The version was not published without review, or somebody has looked at it since. */
    public static final class NothingToReviewException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final transient ItemKey item;
        private final long version;

        NothingToReviewException(ItemKey item, long version) {
            super("version " + version + " of item " + item + " does not wait for review");
            this.item = item;
            this.version = version;
        }

        /** Returns the item. */
        public ItemKey item() {
            return item;
        }

        /** Returns the version that was to be reviewed. */
        public long version() {
            return version;
        }
    }

    /** Whoever has published without review does not review it afterwards. */
    public static final class OwnReviewException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final transient ItemKey item;
        private final long version;

        OwnReviewException(ItemKey item, long version) {
            super("version " + version + " of item " + item + " must be reviewed by others than who published it");
            this.item = item;
            this.version = version;
        }

        /** Returns the item. */
        public ItemKey item() {
            return item;
        }

        /** Returns the version that was to be reviewed. */
        public long version() {
            return version;
        }
    }

    /** The namespace asks for review, so nothing is published in it but from an approved change set. */
    public static final class ReviewRequiredException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final transient NamespaceName namespace;

        /** Says that a namespace asks for review. */
        public ReviewRequiredException(NamespaceName namespace) {
            super("namespace " + namespace + " asks for review");
            this.namespace = namespace;
        }

        /** Returns the namespace. */
        public NamespaceName namespace() {
            return namespace;
        }
    }

    /** The rules of the namespace are not those that whoever sets others has seen. */
    public static final class RulesMismatchException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final transient NamespaceName namespace;
        private final long currentNumber;

        RulesMismatchException(NamespaceName namespace, long currentNumber) {
            super("the rules of namespace " + namespace + " have number " + currentNumber);
            this.namespace = namespace;
            this.currentNumber = currentNumber;
        }

        /** Returns the namespace. */
        public NamespaceName namespace() {
            return namespace;
        }

        /** Returns the number of the rules that hold. */
        public long currentNumber() {
            return currentNumber;
        }
    }

    /** The item is not at the version that the author of a change believed to be current. */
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

        /** Returns the item. */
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

        /** Returns the item. */
        public ItemKey item() {
            return item;
        }

        /** Returns the version that was asked for. */
        public long version() {
            return version;
        }
    }

    /** The item exists, so whoever changes it must say which version they believe to be current. */
    public static final class VersionRequiredException extends ConfigException {
        private static final long serialVersionUID = 1L;

        private final transient ItemKey item;
        private final long currentVersion;

        VersionRequiredException(ItemKey item, long currentVersion) {
            super("item " + item + " exists at version " + currentVersion);
            this.item = item;
            this.currentVersion = currentVersion;
        }

        /** Returns the item. */
        public ItemKey item() {
            return item;
        }

        /** Returns the version that is current. */
        public long currentVersion() {
            return currentVersion;
        }
    }
}
