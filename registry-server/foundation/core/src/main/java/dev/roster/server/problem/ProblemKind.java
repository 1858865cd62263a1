package dev.roster.server.problem;

import java.net.URI;
import java.util.Locale;
import org.slf4j.event.Level;

/**
 * All problems, with code, HTTP status, title and log level. Codes are part of the API.
 * {@code docs/reference/errors.md} is generated from the constants' comments.
 */
public enum ProblemKind {
    /**
     * The request is not valid HTTP, its path or a header contains {@code %2F}, {@code ;} or {@code //}, or its query
     * is not UTF-8. Fix: Correct the request.
     */
    MALFORMED_REQUEST(400, "The request is not valid HTTP", Level.DEBUG),
    /**
     * A field, path variable, parameter or header is missing, unknown, of the wrong type or out of range. Fix: See
     * {@code violations}.
     */
    INVALID_ARGUMENT(400, "An argument is not valid", Level.DEBUG),
    /**
     * The body is not JSON, has a duplicate field, or continues after the object. Fix: See {@code violations} for line
     * and column.
     */
    MALFORMED_JSON(400, "The body is not valid JSON", Level.DEBUG),
    /**
     * A configuration item cannot be parsed in its format, or an archive or its entries are malformed. Fix: See
     * {@code violations} for entry, line and column.
     */
    INVALID_DOCUMENT(400, "The document cannot be parsed", Level.DEBUG),
    /** Credentials are missing, wrong or expired. Fix: Send a valid bearer token, or Basic credentials. */
    UNAUTHENTICATED(401, "Valid credentials are needed", Level.DEBUG),
    /**
     * The caller lacks the role, may not read the secrets that it requests or copies, or asks for a deleted environment.
     * Fix: Grant what {@code detail} names, or use another user or token.
     */
    FORBIDDEN(403, "The role of the caller does not allow this", Level.DEBUG),
    /**
     * A browser sent the request for another site's page, with a saved password or while security is off. Fix: Open
     * the URL directly; use a token in browser scripts.
     */
    CROSS_SITE_REQUEST(403, "Cross-site request rejected", Level.INFO),
    /** The path does not exist, or this member has no import with that ID. Fix: See docs/reference/operations.md. */
    NOT_FOUND(404, "There is nothing at this path", Level.DEBUG),
    /** The environment does not exist, or can no longer be undeleted. */
    ENVIRONMENT_NOT_FOUND(404, "There is no such environment", Level.DEBUG),
    /** The instance is not registered, or has expired. Fix: Register it again. */
    INSTANCE_NOT_FOUND(404, "There is no such instance", Level.DEBUG),
    /** The service has no instances and no definition. */
    SERVICE_NOT_FOUND(404, "There is no such service", Level.DEBUG),
    /** The instance has no check of that name that accepts reports. Fix: List the instance's checks. */
    CHECK_NOT_FOUND(404, "There is no such check", Level.DEBUG),
    /** The acknowledged stream has ended, or belongs to another caller. Fix: Acknowledge the current stream. */
    WATCH_NOT_FOUND(404, "There is no such stream", Level.DEBUG),
    /** The configuration item does not exist. */
    CONFIG_NOT_FOUND(404, "There is no such configuration item", Level.DEBUG),
    /** The item has no such version. */
    VERSION_NOT_FOUND(404, "There is no such version", Level.DEBUG),
    /** The change set does not exist, or is no longer retained. */
    CHANGE_SET_NOT_FOUND(404, "There is no such change set", Level.DEBUG),
    /** The namespace is not synced with a Git repository. */
    GIT_SOURCE_NOT_FOUND(404, "The namespace follows no Git repository", Level.DEBUG),
    /** No secret store of that name is bound to the namespace. */
    SECRET_STORE_NOT_FOUND(404, "There is no such secret store", Level.DEBUG),
    /** The gray release does not exist, or is no longer retained. */
    GRAY_RELEASE_NOT_FOUND(404, "There is no such gray release", Level.DEBUG),
    /** The change set has no draft of the item. */
    DRAFT_NOT_FOUND(404, "The change set has no such draft", Level.DEBUG),
    /** The user does not exist. */
    USER_NOT_FOUND(404, "There is no such user", Level.DEBUG),
    /** The user, group or application does not exist, or has no grants there. */
    HOLDER_NOT_FOUND(404, "There is no such user, group or application", Level.DEBUG),
    /** The token does not exist, or belongs to another user. */
    TOKEN_NOT_FOUND(404, "There is no such token", Level.DEBUG),
    /**
     * The session has ended or expired and holds nothing, or belongs to another user. Fix: Open a new session and
     * claim again.
     */
    SESSION_NOT_FOUND(404, "There is no such session", Level.DEBUG),
    /**
     * The claim ended, was revoked or never existed; the session does not hold the queue item; or no such party waits
     * at the barrier. Fix: Claim again.
     */
    CLAIM_NOT_FOUND(404, "There is no such claim", Level.DEBUG),
    /** The semaphore's number of permits has not been set. Fix: Pass {@code limit}. */
    SEMAPHORE_NOT_FOUND(404, "There is no such semaphore", Level.DEBUG),
    /** No party has arrived at the barrier, or it was removed. */
    BARRIER_NOT_FOUND(404, "There is no such barrier", Level.DEBUG),
    /** The key does not exist. Fix: Check the leading slash: {@code a} and {@code /a} are different keys. */
    KEY_NOT_FOUND(404, "There is no such key", Level.DEBUG),
    /**
     * The lease has expired with its keys, belongs to another namespace, or is the private lease of a key's
     * {@code ttl}. Or the caller has no such instance lease. Fix: Put the key again with {@code ttl}, or register the
     * instances again.
     */
    LEASE_NOT_FOUND(404, "There is no such lease", Level.DEBUG),
    /** The member does not exist, or is a learner and cannot lead. Fix: See {@code GET /api/v1/cluster}. */
    MEMBER_NOT_FOUND(404, "There is no such member", Level.DEBUG),
    /** The path does not support the method. Fix: Use a method from the {@code Allow} header. */
    METHOD_NOT_ALLOWED(405, "The method is not allowed for this path", Level.DEBUG),
    /** The {@code Accept} header excludes the response's media type. Fix: Accept {@code application/json}. */
    NOT_ACCEPTABLE(406, "The response is not available in an accepted media type", Level.DEBUG),
    /** The request body stalled or arrived too slowly. Fix: Send it again without pauses. */
    BODY_TOO_SLOW(408, "The request body timed out", Level.DEBUG),
    /**
     * For example, deleting the last admin, importing items that exist with other content, or starting a second
     * import. Fix: See {@code detail}.
     */
    CONFLICT(409, "The change conflicts with the current state", Level.DEBUG),
    /**
     * The change is not possible while the namespace is synced with Git. Fix: See {@code detail}; usually, make the
     * change in the repository.
     */
    FOLLOWS_GIT(409, "The namespace follows a Git repository", Level.DEBUG),
    /**
     * Running instances or recently used tokens depend on what would be deleted. Fix: See {@code detail}. To delete it
     * anyway, repeat the request with {@code confirm} set to the {@code value} of each violation.
     */
    CONFIRMATION_REQUIRED(409, "The deletion needs a confirmation", Level.DEBUG),
    /** The item cannot be changed during its gray release. Fix: Promote or abort the release. */
    GRAY_RELEASE_RUNNING(409, "A gray release of the item is in progress", Level.DEBUG),
    /**
     * The lock, leadership or permits are taken, and the request does not wait. Fix: Wait in the queue, or retry
     * later.
     */
    ALREADY_HELD(409, "Another session holds it", Level.DEBUG),
    /** The semaphore has a different limit, or fewer permits than requested. Fix: See {@code detail}. */
    LIMIT_MISMATCH(409, "The number of permits does not match", Level.DEBUG),
    /** The counter does not have the expected value. Fix: Read it and retry. */
    COUNTER_MISMATCH(409, "The counter has a different value", Level.DEBUG),
    /** The queue has reached its capacity. Fix: Retry later. */
    QUEUE_FULL(409, "The queue is full", Level.DEBUG),
    /**
     * A waiting party left the barrier, or its session ended. Fix: Have all parties leave, then remove the barrier; or
     * use another name.
     */
    BARRIER_BROKEN(409, "A party left before all had arrived", Level.DEBUG),
    /** The barrier was created for a different number of parties. Fix: See {@code detail}. */
    PARTIES_MISMATCH(409, "The barrier is for another number of parties", Level.DEBUG),
    /**
     * Editing the property would change others, or the item cannot be read as properties. Fix: See {@code violations},
     * and edit the item as text.
     */
    PROPERTY_NOT_EDITABLE(409, "The property cannot be edited on its own", Level.DEBUG),
    /**
     * The change does not come from an approved change set. Fix: Use a change set, or give a reason for an emergency
     * publication.
     */
    REVIEW_REQUIRED(409, "The namespace requires review", Level.DEBUG),
    /** The requested revision is older than {@code oldestRevision}. Fix: Take a snapshot and watch from there. */
    REVISION_COMPACTED(410, "The revision is no longer kept", Level.DEBUG),
    /** {@code If-Match} or {@code expectedVersion} differs from {@code currentVersion}. Fix: Read, merge and retry. */
    VERSION_MISMATCH(412, "The version is not the current one", Level.DEBUG),
    /**
     * A condition of a key write failed. If the key exists, {@code ETag} is its current one. Fix: Read the key and
     * retry.
     */
    KEY_MISMATCH(412, "The key does not meet the condition", Level.DEBUG),
    /** The request body exceeds its limit. Fix: See docs/reference/api.md. */
    BODY_TOO_LARGE(413, "The body is too large", Level.DEBUG),
    /** The request line exceeds {@code server.max-http-request-header-size}. */
    URI_TOO_LONG(414, "The URI is too long", Level.DEBUG),
    /** The body is not {@code application/json}. Fix: Set {@code Content-Type}. */
    UNSUPPORTED_MEDIA_TYPE(415, "The media type of the body is not supported", Level.DEBUG),
    /**
     * An update of a configuration item does not name the version that it replaces. Fix: Send {@code currentVersion}
     * as {@code If-Match}, or as {@code expectedVersion} in a batch.
     */
    PRECONDITION_REQUIRED(428, "The request must name the version that it changes", Level.DEBUG),
    /**
     * Rate limit: too many failed logins for the user or address, or too many concurrent requests or streams. Fix:
     * Retry after {@code Retry-After}.
     */
    TOO_MANY_REQUESTS(429, "There are too many requests", Level.INFO),
    /** The headers exceed {@code server.max-http-request-header-size}. */
    HEADERS_TOO_LARGE(431, "The headers are too large", Level.DEBUG),
    /** The server failed unexpectedly. Fix: Find the request ID in its log, and report the bug. */
    INTERNAL_ERROR(500, "The server has failed", Level.ERROR),
    /**
     * Too many writes, heavy requests or password checks are queued, or request bodies have used up their memory
     * ({@code roster.work.*}). Nothing was changed. Fix: Retry after {@code Retry-After}.
     */
    OVERLOADED(503, "The server is overloaded", Level.WARN),
    /**
     * This member's disk is nearly full. Nothing was changed; reads continue. Fix: Free disk space or use another
     * member; see docs/operating/recovery.md.
     */
    DISK_FULL(503, "The disk is nearly full", Level.WARN),
    /**
     * The store has reached its size limit. Nothing was changed; reads, deletions and heartbeats continue. Fix: Delete
     * data; see docs/operating/recovery.md.
     */
    STATE_FULL(503, "The store is full", Level.WARN),
    /**
     * This member lacks the required master key, a stored secret was damaged or moved, or the store of a new reference is
     * unavailable. Fix: See {@code detail} and docs/operating/security.md.
     */
    SECRETS_UNAVAILABLE(503, "Secrets cannot be encrypted or decrypted", Level.WARN),
    /**
     * An election is in progress, or this member has not caught up since its start. Nothing was changed. Fix: Retry
     * after {@code Retry-After}, possibly at another member.
     */
    NO_LEADER(503, "The cluster has no leader", Level.INFO),
    /**
     * The change needs a data format that the previous release cannot read, and the upgrade is not finalized. Nothing
     * was changed. Fix: Retry at a member of the previous release, or finish the upgrade; see docs/operating/upgrade.md.
     */
    UPGRADE_IN_PROGRESS(503, "An upgrade is in progress", Level.INFO),
    /**
     * An edit cannot be pushed, the member is busy fetching, or a Config client asks before the first commit. Nothing
     * was changed. Fix: Retry after {@code Retry-After}.
     */
    GIT_UNAVAILABLE(503, "The Git repository cannot be reached now", Level.INFO),
    /**
     * This member cannot reach the caller's identity provider, directory or Kubernetes cluster. Local users and tokens
     * still work. Fix: Retry after {@code Retry-After}.
     */
    PROVIDER_AWAY(503, "The identity provider is unreachable", Level.WARN),
    /**
     * This member has not reached the requested revision. Fix: Retry after {@code Retry-After}. If it persists, the
     * data was replaced: take a new snapshot.
     */
    REVISION_AHEAD(503, "This member has not reached the revision", Level.INFO),
    /** The write timed out and may have been committed. Fix: Read the current state before retrying. */
    OUTCOME_UNKNOWN(503, "The change may or may not have been made", Level.WARN);

    private final int status;
    private final String title;
    private final Level level;

    ProblemKind(int status, String title, Level level) {
        this.status = status;
        this.title = title;
        this.level = level;
    }

    /** Returns the stable name for programs, in kebab case. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the stable URI, of which the code is the last segment. */
    public URI type() {
        return URI.create("https://roster.dev/problems/" + code());
    }

    public int status() {
        return status;
    }

    public String title() {
        return title;
    }

    /** Returns the log level; {@code ERROR} also logs the stack trace. */
    public Level level() {
        return level;
    }
}
