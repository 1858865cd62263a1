package dev.roster.server.config.secret;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.format.DocumentError;

/** An operation on secrets failed. Nothing was changed, and no message contains any part of a secret. */
public abstract sealed class SecretException extends RuntimeException
        permits SecretException.DataKeyConflictException, SecretException.MisplacedSecretException,
        SecretException.SecretUnreadableException, MasterKeyUnavailableException {
    private static final long serialVersionUID = 1L;

    SecretException(String message) {
        super(message);
    }

    /** A namespace's data keys are being changed concurrently, or their state does not allow the operation. */
    public static final class DataKeyConflictException extends SecretException {
        private static final long serialVersionUID = 1L;

        private final transient NamespaceName namespace;

        DataKeyConflictException(NamespaceName namespace, String why) {
            super("the data keys of namespace " + namespace + " " + why);
            this.namespace = namespace;
        }

        public NamespaceName namespace() {
            return namespace;
        }
    }

    /** A document has a secret in a form or at a place that is not allowed, or a reference without a value. */
    public static final class MisplacedSecretException extends SecretException {
        private static final long serialVersionUID = 1L;

        private final transient SecretPlace place;
        private final transient DocumentError flaw;
        private final boolean temporary;

        MisplacedSecretException(SecretPlace place, DocumentError flaw) {
            this(place, flaw, false);
        }

        MisplacedSecretException(SecretPlace place, DocumentError flaw, boolean temporary) {
            super("item " + place + ", line " + flaw.line() + ", column " + flaw.column() + ": " + flaw.problem());
            this.place = place;
            this.flaw = flaw;
            this.temporary = temporary;
        }

        /** Returns whether the document may be right, and a secret store is unavailable. */
        public boolean isTemporary() {
            return temporary;
        }

        public SecretPlace place() {
            return place;
        }

        /** Returns what is wrong; it has no part of a secret. */
        public DocumentError flaw() {
            return flaw;
        }
    }

    /** A stored secret does not decrypt: it was damaged, or moved there by something other than this server. */
    public static final class SecretUnreadableException extends SecretException {
        private static final long serialVersionUID = 1L;

        private final transient SecretPlace place;
        private final String path;

        SecretUnreadableException(SecretPlace place, String path, String why) {
            super("the secret " + path + " of item " + place + " does not decrypt: " + why);
            this.place = place;
            this.path = path;
        }

        public SecretPlace place() {
            return place;
        }

        /** Returns the path of the property, empty in formats without paths. */
        public String path() {
            return path;
        }
    }
}
