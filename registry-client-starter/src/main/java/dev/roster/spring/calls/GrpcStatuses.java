package dev.roster.spring.calls;

import io.grpc.Status;

/** Translates gRPC's status codes into the HTTP statuses that reports count, as {@code google.rpc.Code} does. */
final class GrpcStatuses {
    private GrpcStatuses() {}

    static int toHttp(Status status) {
        return switch (status.getCode()) {
            case OK -> 200;
            case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE -> 400;
            case UNAUTHENTICATED -> 401;
            case PERMISSION_DENIED -> 403;
            case NOT_FOUND -> 404;
            case ALREADY_EXISTS, ABORTED -> 409;
            case RESOURCE_EXHAUSTED -> 429;
            case CANCELLED -> 499;
            case UNKNOWN, INTERNAL, DATA_LOSS -> 500;
            case UNIMPLEMENTED -> 501;
            case UNAVAILABLE -> 503;
            case DEADLINE_EXCEEDED -> 504;
        };
    }

    /** Returns whether the caller has stopped waiting, which is how a stream normally ends. */
    static boolean isGivenUp(Status status) {
        return status.getCode() == Status.Code.CANCELLED || status.getCode() == Status.Code.DEADLINE_EXCEEDED;
    }
}
