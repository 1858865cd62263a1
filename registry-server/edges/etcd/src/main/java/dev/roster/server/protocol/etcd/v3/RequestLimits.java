package dev.roster.server.protocol.etcd.v3;

/** Size limits of a request on either transport. Requests are parsed before authentication. */
final class RequestLimits {

    /**
     * Limit (etcd): Size of a v3 request, including reads.
     *
     * <p>etcd's default.
     */
    static final int MAX_BYTES = 3 * 512 * 1024;

    /**
     * Limit (etcd): Fields of a v3 request.
     *
     * <p>Maximum fields, nested ones included: several times those of the largest transaction. Two bytes can make an
     * object of fifty, so bytes alone would not bound memory.
     */
    static final int MAX_FIELDS = 16_384;

    /** Deepest nesting of messages: twice that of the deepest transaction. */
    static final int MAX_DEPTH = 32;

    private RequestLimits() {}

    /** Rejects a request that exceeds a limit. */
    static void check(int amount, int most) {
        if (amount > most) {
            throw new EtcdException(Statuses.TOO_LARGE);
        }
    }
}
