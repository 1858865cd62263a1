package dev.roster.server.protocol.etcd.v3;

import io.grpc.Status;

/** A refusal in etcd's own words. Clients know errors by their exact text, so nothing may be added to it. */
public final class EtcdException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Status.Code code;

    /**
     * Makes the exception.
     *
     * @param text all of it, {@code etcdserver: } included
     */
    public EtcdException(Status.Code code, String text) {
        super(text, null, false, false);
        this.code = code;
    }

    /** Makes the exception that is told as a status, which has a description. */
    public EtcdException(Status status) {
        this(status.getCode(), String.valueOf(status.getDescription()));
    }

    /** Refuses a request that is wrong whatever the store holds. */
    public static EtcdException invalid(String text) {
        return new EtcdException(Status.Code.INVALID_ARGUMENT, text);
    }

    /** Returns what the client is told. */
    public Status status() {
        return code.toStatus().withDescription(getMessage());
    }
}
