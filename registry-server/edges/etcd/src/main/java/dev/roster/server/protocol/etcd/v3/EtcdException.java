package dev.roster.server.protocol.etcd.v3;

import io.grpc.Status;
import java.util.Objects;

/** An error in etcd's own wording. Clients match errors by their exact text, so nothing may be added to it. */
public final class EtcdException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Status.Code code;

    /**
     * Creates the exception.
     *
     * @param text the full message, {@code etcdserver: } included
     */
    public EtcdException(Status.Code code, String text) {
        super(text, null, false, false);
        this.code = code;
    }

    /** Creates the exception for a status, which must have a description. */
    public EtcdException(Status status) {
        this(status.getCode(), String.valueOf(status.getDescription()));
    }

    /** Returns the error for a request that is invalid regardless of the store's state. */
    public static EtcdException invalid(String text) {
        return new EtcdException(Status.Code.INVALID_ARGUMENT, text);
    }

    boolean is(Status other) {
        return code == other.getCode() && Objects.equals(getMessage(), other.getDescription());
    }

    /** Returns the status for the client. */
    public Status status() {
        return code.toStatus().withDescription(getMessage());
    }
}
