package dev.roster.server.protocol.etcd;

/** Why a request about users, roles or members was rejected. Nothing was changed. */
public final class AdminException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Reason reason;

    /** etcd's errors, with the exact texts that its v3 clients match. */
    public enum Reason {
        /** A new user has no name. */
        USER_NAME_EMPTY("user name is empty"),
        /** The name of a new user is taken. */
        USER_EXISTS("user name already exists"),
        /** There is no such user. */
        USER_NOT_FOUND("user name not found"),
        /** A new role has no name. */
        ROLE_NAME_EMPTY("role name is empty"),
        /** The name of a new role is taken. */
        ROLE_EXISTS("role name already exists"),
        /** There is no such role. */
        ROLE_NOT_FOUND("role name not found"),
        /** The user lacks the role that is to be revoked. */
        ROLE_NOT_GRANTED("role is not granted to the user"),
        /** The role has no permission on exactly this range. */
        PERMISSION_NOT_GRANTED("permission is not granted to the role"),
        /** The last admin, or the role root, would be gone. */
        ROOT_NEEDED("invalid auth management"),
        /** Authentication is to be enabled, and the user root is not an admin. */
        ROOT_WITHOUT_ROLE("root user does not have root role"),
        /** No member has this id. */
        MEMBER_NOT_FOUND("member not found"),
        /** Another member has this address. */
        PEER_URL_EXISTS("Peer URLs already exists"),
        /** An address lacks scheme, host or port. */
        INVALID_URLS("given member URLs are invalid"),
        /** The member has a vote already. */
        NOT_A_LEARNER("can only promote a learner member"),
        /** The learner is unreachable, or lacks too much of the log. */
        LEARNER_NOT_READY("can only promote a learner member which is in sync with leader"),
        /** The reachable members would not be a majority. */
        MAJORITY_AT_RISK("re-configuration failed due to not enough started members"),
        /** The transfer target is not a voter. */
        BAD_TRANSFEREE("bad leader transferee"),
        /** Roster does not support it, or not now; the message says why. */
        UNSUPPORTED("not capable");

        private final String text;

        Reason(String text) {
            this.text = text;
        }
    }

    AdminException(Reason reason) {
        this(reason, "etcdserver: " + reason.text);
    }

    private AdminException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** Returns an error with Roster's own message, which says why and what to do. */
    public static AdminException unsupported(String sentence) {
        return new AdminException(Reason.UNSUPPORTED, "roster: " + sentence);
    }

    /** Returns the error for a write permission without read permission. */
    public static AdminException writeOnly() {
        return unsupported("write permission includes read permission; grant readwrite if that is meant");
    }

    public Reason reason() {
        return reason;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
