package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
import java.time.Duration;

/** Why a request for access, or a change of users or tokens, was refused. Nothing was changed. */
public abstract sealed class AccessException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    AccessException(String message) {
        super(message);
    }

    /** The change does not fit the present state of users and tokens. */
    public static final class AccessConflictException extends AccessException {
        private static final long serialVersionUID = 1L;

        /** Says why. */
        public AccessConflictException(String message) {
            super(message);
        }
    }

    /** The caller is known, and may not do this. */
    public static final class ForbiddenException extends AccessException {
        private static final long serialVersionUID = 1L;

        private ForbiddenException(String message) {
            super(message);
        }

        /** Refuses somebody, and says what is missing and who can give it, but no names. */
        static ForbiddenException of(Role needed, AccessScope place, Rights held) {
            if (held.granted().isEmpty() && held.limit() == null) {
                return new ForbiddenException(
                        "role " + needed.label() + " is needed, the caller has role " + held.everywhere().label());
            }
            NamespaceName namespace = place.namespace();
            return new ForbiddenException("role " + needed.label() + " is needed "
                    + (place.kind() == null ? "" : "on ") + (place.kind() == null && namespace != null ? "in " : "")
                    + place
                    + (namespace == null
                            ? ", which an admin gives to a user"
                            : ", which an admin of the namespace grants"));
        }

        /** Refuses somebody who may not read the secrets of something, such as {@code namespace shop}. */
        static ForbiddenException ofSecrets(String of) {
            return new ForbiddenException("the right to read the secrets of " + of
                    + " is needed, which an admin gives to a user or a token");
        }

        /** Refuses a token that would change the password of its own user. */
        static ForbiddenException ofOwnPassword() {
            return new ForbiddenException("a token does not change the password of its own user: send the request with"
                    + " name and present password (Basic), or let another admin do it");
        }

        /** Refuses somebody in whose name something would be done later, when only a provider could say what they may do. */
        static ForbiddenException ofLater(String provider) {
            return new ForbiddenException("nobody can tell what people of " + provider
                    + " may do later: do it now, or let a user of Roster ask for it");
        }

        /** Refuses somebody who would give what they do not have. */
        static ForbiddenException ofGiving(String what) {
            return new ForbiddenException("nobody gives what they do not have: " + what);
        }
    }

    /** Whoever could tell whether credentials are valid does not answer. Nothing is wrong with them. */
    public static final class ProviderAwayException extends AccessException {
        private static final long serialVersionUID = 1L;

        private final Duration retryAfter;

        /**
         * Makes the exception.
         *
         * @param provider who does not answer
         */
        public ProviderAwayException(String provider, Duration retryAfter) {
            super("It cannot be told now whether the credentials are valid, since " + provider
                    + " does not answer this member; users, tokens and applications of Roster get in");
            this.retryAfter = retryAfter;
        }

        /** Returns after how long to try again. */
        public Duration retryAfter() {
            return retryAfter;
        }
    }

    /** There is no such application, or it does not call by itself. */
    public static final class ApplicationNotFoundException extends AccessException {
        private static final long serialVersionUID = 1L;

        /** Names the application. */
        public ApplicationNotFoundException(ApplicationName name) {
            super("no application " + name + "; make it first");
        }
    }

    /** There is no such group. */
    public static final class GroupNotFoundException extends AccessException {
        private static final long serialVersionUID = 1L;

        /** Names the group. */
        public GroupNotFoundException(UserName name) {
            super("no group " + name);
        }
    }

    /** Whoever is to be granted something is not there. */
    public static final class HolderNotFoundException extends AccessException {
        private static final long serialVersionUID = 1L;

        /** Names whom it was to be. */
        public HolderNotFoundException(Grantee holder) {
            super("no " + holder);
        }
    }

    /** The change would leave nobody with role admin. */
    public static final class LastAdminException extends AccessException {
        private static final long serialVersionUID = 1L;

        /** Names the last one. */
        public LastAdminException(UserName name) {
            super("user " + name + " is the last admin and can be neither deleted nor given a smaller role");
        }
    }

    /** There is no such token, or it is not the caller's. */
    public static final class TokenNotFoundException extends AccessException {
        private static final long serialVersionUID = 1L;

        /** Names the token. */
        public TokenNotFoundException(TokenId id) {
            super("no token " + id);
        }
    }

    /** Too many log-ins have failed for a user or from an address; none is looked at for a while. */
    public static final class TooManyAttemptsException extends AccessException {
        private static final long serialVersionUID = 1L;

        private final Duration retryAfter;

        /** Makes the exception. */
        public TooManyAttemptsException(Duration retryAfter) {
            super("too many failed log-ins, try again in " + Math.max(1, retryAfter.toSeconds()) + " s");
            this.retryAfter = retryAfter;
        }

        /** Returns after how long an attempt is looked at again. */
        public Duration retryAfter() {
            return retryAfter;
        }
    }

    /** The credentials are missing or not accepted. The message does not tell which part of them is wrong. */
    public static final class UnauthenticatedException extends AccessException {
        private static final long serialVersionUID = 1L;

        /** Says what was expected. */
        public UnauthenticatedException(String message) {
            super(message);
        }
    }

    /** It cannot be told now whether credentials are valid. Nothing is wrong with them. */
    public static final class UndecidedException extends AccessException {
        private static final long serialVersionUID = 1L;

        private final boolean busy;
        private final Duration retryAfter;

        private UndecidedException(String message, boolean busy, Duration retryAfter) {
            super(message);
            this.busy = busy;
            this.retryAfter = retryAfter;
        }

        /** Of a member that may not have the user or the token yet, or an older password. */
        static UndecidedException withoutLeader() {
            return new UndecidedException(
                    "This member cannot tell now whether the credentials are valid: it is still starting, or the"
                            + " cluster has no leader",
                    false, Duration.ofSeconds(2));
        }

        /** Of a member that checks as many passwords as it may. */
        static UndecidedException busy(Duration retryAfter) {
            return new UndecidedException("Too many passwords wait to be checked; a token needs no such check", true,
                    retryAfter);
        }

        /** Tells whether the member has too much to do; otherwise it lacks a leader, or data. */
        public boolean isBusy() {
            return busy;
        }

        /** Returns after how long to try again. */
        public Duration retryAfter() {
            return retryAfter;
        }
    }

    /** There is no such user. */
    public static final class UserNotFoundException extends AccessException {
        private static final long serialVersionUID = 1L;

        /** Names the user. */
        public UserNotFoundException(UserName name) {
            super("no user " + name);
        }
    }
}
