package dev.roster.server.protocol.etcd.v3;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.kv.KeyException.AnswerTooLargeException;
import dev.roster.server.kv.KeyException.DuplicateKeyException;
import dev.roster.server.kv.KeyException.NotLeaderException;
import dev.roster.server.kv.KeyException.QuotaExceededException;
import dev.roster.server.kv.KeyException.TooManyWatchesException;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.problem.ProblemTable;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.etcd.AdminException;
import dev.roster.server.store.StoreException.InvalidCommandException;
import dev.roster.server.store.StoreException.KeyNotFoundException;
import dev.roster.server.store.StoreException.LeaseExistsException;
import dev.roster.server.store.StoreException.LeaseNotFoundException;
import dev.roster.server.store.StoreException.RevisionAheadException;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Maps failures to etcd's errors. Its clients decide by code and exact text whether to sign in again, to try another
 * member or to give up. Where etcd has no text, ours begins with {@code roster:}.
 */
public final class Statuses {
    public static final Status COMPACTED = etcd(Status.OUT_OF_RANGE, "mvcc: required revision has been compacted");
    public static final Status DUPLICATE_KEY = etcd(Status.INVALID_ARGUMENT, "duplicate key given in txn request");
    public static final Status KEY_NOT_FOUND = etcd(Status.INVALID_ARGUMENT, "key not found");
    public static final Status NO_KEY = etcd(Status.INVALID_ARGUMENT, "key is not provided");
    public static final Status LEASE_NOT_FOUND = etcd(Status.NOT_FOUND, "requested lease not found");
    public static final Status TOO_MANY_OPERATIONS = etcd(Status.INVALID_ARGUMENT,
            "too many operations in txn request");

    static final Status TOO_LARGE = etcd(Status.INVALID_ARGUMENT, "request is too large");
    static final Status BUSY = etcd(Status.RESOURCE_EXHAUSTED, "too many requests");
    static final Status ANSWER_DROPPED = roster(Status.RESOURCE_EXHAUSTED,
            "too many large responses at once; the call was executed, and its response dropped");
    static final Status NO_LEADER = etcd(Status.UNAVAILABLE, "no leader");
    /** Go's client ends a watch at the text of {@link #NO_LEADER}, and resumes it after any other UNAVAILABLE. */
    static final Status NOT_READY = roster(Status.UNAVAILABLE, "this member is not ready; try again");
    static final Status NO_CREDENTIALS = etcd(Status.INVALID_ARGUMENT, "user name is empty");
    static final Status WRONG_PASSWORD = etcd(Status.INVALID_ARGUMENT,
            "authentication failed, invalid user ID or password");
    static final Status TIMED_OUT = etcd(Status.UNAVAILABLE, "request timed out");

    /** The write may have happened, and clients would repeat it by themselves after UNAVAILABLE or DEADLINE_EXCEEDED. */
    static final Status WRITE_TIMED_OUT = etcd(Status.UNKNOWN, "request timed out");

    /** Ends a stream. Only after UNAVAILABLE do clients open another, on which they learn that they have to sign in. */
    static final Status RIGHTS_ENDED = roster(Status.UNAVAILABLE,
            "the token or the rights of this stream have ended; open another");

    private static final Status NO_SPACE = etcd(Status.RESOURCE_EXHAUSTED, "mvcc: database space exceeded");

    private final CallPipeline gate;

    /** Takes the pipeline that maps the failures common to all protocols. */
    public Statuses(CallPipeline gate) {
        this.gate = gate;
    }

    /** Maps a failure to a status. An unexpected one is logged, and reported without details. */
    public Status of(Throwable failure) {
        Throwable cause = ProblemTable.unwrap(failure);
        return switch (cause) {
            case EtcdException refusal -> refusal.status();
            case RevisionCompactedException _ -> COMPACTED;
            case RevisionAheadException _ -> etcd(Status.OUT_OF_RANGE, "mvcc: required revision is a future revision");
            case LeaseNotFoundException _ -> LEASE_NOT_FOUND;
            case LeaseExistsException _ -> etcd(Status.FAILED_PRECONDITION, "lease already exists");
            case KeyNotFoundException _ -> KEY_NOT_FOUND;
            case DuplicateKeyException _ -> DUPLICATE_KEY;
            case QuotaExceededException _ -> NO_SPACE;
            case NotLeaderException _ -> Status.UNKNOWN.withDescription("election: not leader");
            case AnswerTooLargeException _,TooManyWatchesException _ ->
                roster(Status.RESOURCE_EXHAUSTED, cause.getMessage());
            case AdminException e -> codeOf(e).withDescription(e.getMessage());
            case InvalidCommandException e -> invalid(e.field(), e.value(), e.expected());
            case InvalidArgumentException e -> invalid(e.field(), e.value(), e.expected());
            default -> ofProblem(gate.problem(cause));
        };
    }

    private Status ofProblem(ProblemReport problem) {
        return switch (problem.kind()) {
            case UNAUTHENTICATED -> etcd(Status.UNAUTHENTICATED, "invalid auth token");
            case FORBIDDEN, CROSS_SITE_REQUEST -> etcd(Status.PERMISSION_DENIED, "permission denied");
            case TOO_MANY_REQUESTS, OVERLOADED -> BUSY;
            case STATE_FULL, DISK_FULL -> NO_SPACE;
            case NO_LEADER -> gate.isStopping() ? etcd(Status.UNAVAILABLE, "server stopped") : NO_LEADER;
            case OUTCOME_UNKNOWN -> TIMED_OUT;
            case BODY_TOO_LARGE -> TOO_LARGE;
            default -> roster(ofHttp(problem.kind().status()), problem.detail());
        };
    }

    private static Status codeOf(AdminException refusal) {
        return switch (refusal.reason()) {
            case USER_NAME_EMPTY, ROLE_NAME_EMPTY, ROOT_NEEDED, INVALID_URLS -> Status.INVALID_ARGUMENT;
            case MEMBER_NOT_FOUND -> Status.NOT_FOUND;
            default -> Status.FAILED_PRECONDITION;
        };
    }

    private static Status ofHttp(int status) {
        return switch (status) {
            case 400 -> Status.INVALID_ARGUMENT;
            case 404 -> Status.NOT_FOUND;
            case 500 -> Status.INTERNAL;
            case 503 -> Status.UNAVAILABLE;
            default -> Status.FAILED_PRECONDITION;
        };
    }

    private static Status invalid(String field, @Nullable String value, String expected) {
        if (field.equals("operations")) {
            return TOO_MANY_OPERATIONS;
        }
        // The report cuts long values: a status travels in a header.
        String shown = ProblemReport.invalidArgument(field, value, expected).violations().getFirst().value();
        return roster(Status.INVALID_ARGUMENT,
                field + " is " + (shown == null ? "not valid" : shown) + ", expected " + expected);
    }

    private static Status etcd(Status code, String text) {
        return code.withDescription("etcdserver: " + text);
    }

    private static Status roster(Status code, @Nullable String text) {
        return code.withDescription("roster: " + text);
    }
}
