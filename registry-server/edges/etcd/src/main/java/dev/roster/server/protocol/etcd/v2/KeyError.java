package dev.roster.server.protocol.etcd.v2;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.kv.KeyException;
import dev.roster.server.kv.etcd2.NodeException;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.port.Response;
import tools.jackson.databind.node.ObjectNode;

/** An error at {@code /v2/keys}, in etcd's format. An expected response, so it has no stack trace. */
final class KeyError extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final Code code;
    private final String detail;
    private final long index;

    /** Clients match the number, and print the message. */
    enum Code {
        NOT_FOUND(100, 404, "Key not found"), COMPARE_FAILED(101, 412, "Compare failed"), NOT_A_FILE(102, 403,
                "Not a file"), NOT_A_DIRECTORY(104, 400,
                        "Not a directory"), EXISTS(105, 412, "Key already exists"), ROOT_IS_READ_ONLY(107, 400,
                                "Root is read only"), NOT_EMPTY(108, 403, "Directory not empty"), UNAUTHORIZED(110, 401,
                                        "The request requires user authentication"), EMPTY_PREVIOUS_VALUE(201, 400,
                                                "PrevValue is Required in POST form"), INVALID_TTL(202, 400,
                                                        "The given TTL in POST form is not a number"), INVALID_INDEX(
                                                                203, 400,
                                                                "The given index in POST form is not a number"), INVALID_FIELD(
                                                                        209, 400,
                                                                        "Invalid field"), INVALID_FORM(210, 400,
                                                                                "Invalid POST form"), REFRESH_WITH_VALUE(
                                                                                        211, 400,
                                                                                        "Value provided on refresh"), REFRESH_WITHOUT_TTL(
                                                                                                212, 400,
                                                                                                "A TTL must be provided on refresh"),
        /** Upon a status of 500, clients drop the body and try the next member. */
        MEMBER_FAILED(300, 500, "Raft Internal Error"),
        /** No other member would do better, and the reason has to reach the user. */
        NO_ROOM(300, 403, "Raft Internal Error"), HISTORY_CLEARED(401, 400,
                "The event in requested index is outdated and cleared");

        private final int number;
        private final int status;
        private final String message;

        Code(int number, int status, String message) {
            this.number = number;
            this.status = status;
            this.message = message;
        }
    }

    /** Creates an error without an index. */
    KeyError(Code code, String detail) {
        this(code, detail, 0);
    }

    private KeyError(Code code, String detail, long index) {
        super(code.message, null, false, false);
        this.code = code;
        this.detail = detail;
        this.index = index;
    }

    static KeyError of(Throwable failure, CallPipeline gate) {
        return switch (failure) {
            case KeyError error -> error;
            case NodeException refusal -> of(refusal);
            case InvalidArgumentException invalid -> new KeyError(Code.INVALID_FIELD,
                    invalid.field() + ": " + invalid.value() + ", expected " + invalid.expected());
            case KeyException full -> new KeyError(Code.NO_ROOM, String.valueOf(full.getMessage()));
            default -> of(gate.problem(failure));
        };
    }

    private static KeyError of(NodeException refusal) {
        Code code = switch (refusal.reason()) {
            case NOT_FOUND -> Code.NOT_FOUND;
            case COMPARE_FAILED -> Code.COMPARE_FAILED;
            case NOT_A_FILE -> Code.NOT_A_FILE;
            case NOT_A_DIRECTORY -> Code.NOT_A_DIRECTORY;
            case EXISTS -> Code.EXISTS;
            case ROOT_IS_READ_ONLY -> Code.ROOT_IS_READ_ONLY;
            case NOT_EMPTY -> Code.NOT_EMPTY;
            case HISTORY_CLEARED -> Code.HISTORY_CLEARED;
            case TREE_FULL -> Code.NO_ROOM;
        };
        String opening = code == Code.HISTORY_CLEARED ? "the requested history has been cleared " : "";
        return new KeyError(code, opening + refusal.subject(), refusal.index());
    }

    private static KeyError of(ProblemReport problem) {
        return switch (problem.kind()) {
            case UNAUTHENTICATED, FORBIDDEN -> new KeyError(Code.UNAUTHORIZED, HttpError.INSUFFICIENT_CREDENTIALS);
            case CROSS_SITE_REQUEST -> new KeyError(Code.UNAUTHORIZED, problem.detail());
            case NO_LEADER -> new KeyError(Code.MEMBER_FAILED, "etcdserver: no leader");
            case OUTCOME_UNKNOWN -> new KeyError(Code.MEMBER_FAILED, "etcdserver: request timed out");
            case STATE_FULL -> new KeyError(Code.NO_ROOM, problem.detail());
            default -> new KeyError(Code.MEMBER_FAILED, problem.detail());
        };
    }

    long index() {
        return index;
    }

    Response reply() {
        ObjectNode body = Json.object().put("errorCode", code.number).put("message", code.message);
        if (!detail.isEmpty()) {
            body.put("cause", detail);
        }
        return Responses.line(code.status, body.put("index", index));
    }
}
