package dev.roster.server.protocol.etcd.v2;

import dev.roster.server.problem.ProblemReport;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.etcd.AdminException;
import dev.roster.server.protocol.port.Response;

/** An error outside {@code /v2/keys}: a status and a message. An expected response, so it has no stack trace. */
final class HttpError extends RuntimeException {

    static final String INSUFFICIENT_CREDENTIALS = "Insufficient credentials";

    private static final long serialVersionUID = 1L;

    private final int status;

    HttpError(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    static HttpError ofAuth(int status, String message) {
        return new HttpError(status, "auth: " + message);
    }

    /** @param subject the member, user or role that the request names */
    static HttpError of(Throwable failure, String subject, CallPipeline gate) {
        return switch (failure) {
            case HttpError error -> error;
            case AdminException refusal -> of(refusal, subject);
            default -> of(gate.problem(failure));
        };
    }

    /** Errors unknown to etcd become 409: for members, that is the status whose message etcdctl prints. */
    static HttpError of(AdminException refusal, String subject) {
        return switch (refusal.reason()) {
            case USER_EXISTS -> ofAuth(409, "User " + subject + " already exists.");
            case USER_NOT_FOUND -> ofAuth(404, "User " + subject + " does not exist.");
            case ROLE_EXISTS -> ofAuth(409, "Role " + subject + " already exists.");
            case ROLE_NOT_FOUND -> ofAuth(404, "Role " + subject + " does not exist.");
            case ROOT_NEEDED -> ofAuth(403, "Cannot delete root user while auth is enabled.");
            case MEMBER_NOT_FOUND -> noSuchMember(subject);
            case PEER_URL_EXISTS -> new HttpError(409, "membership: peerURL exists");
            case INVALID_URLS -> new HttpError(400, refusal.getMessage());
            default -> new HttpError(409, refusal.getMessage());
        };
    }

    private static HttpError of(ProblemReport problem) {
        return switch (problem.kind()) {
            case UNAUTHENTICATED, FORBIDDEN -> new HttpError(401, INSUFFICIENT_CREDENTIALS);
            default -> new HttpError(problem.kind().status(), problem.detail());
        };
    }

    static HttpError noSuchMember(String id) {
        return new HttpError(404, "No such member: " + id);
    }

    Response reply() {
        return Responses.json(status, Json.object().put("message", getMessage()));
    }
}
