package dev.roster.server.protocol.etcd.v3;

/** How large a request may be, on either transport. It is read before anybody knows who sends it. */
final class RequestLimits {

    /** As in etcd, unless its operator says otherwise. */
    static final int MAX_BYTES = 3 * 512 * 1024;

    /**
     * Most fields, nested ones included: several times those of the largest transaction. Two bytes can make an object of fifty, so
     * bytes alone would not bound memory.
     */
    static final int MAX_FIELDS = 16_384;

    /** Deepest nesting of messages: twice that of the deepest transaction. */
    static final int MAX_DEPTH = 32;

    private RequestLimits() {}

    /** Refuses a request that has more of something than it may. */
    static void check(int amount, int most) {
        if (amount > most) {
            throw new EtcdException(Statuses.TOO_LARGE);
        }
    }
}
