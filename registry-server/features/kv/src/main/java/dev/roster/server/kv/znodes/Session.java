package dev.roster.server.kv.znodes;

import dev.roster.server.kv.znodes.ZnodeException.Reason;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Revision;
import java.time.Duration;
import java.util.Optional;

/** A session as owned by one connection. A new connection takes it over by rewriting its key. Thread-safe. */
public final class Session {

    private final long id;
    private final Duration timeout;
    private final Key key;
    private final LeaseId lease;
    private final Revision taken;
    private volatile boolean detached;

    Session(long id, Duration timeout, Key key, LeaseId lease, Revision taken) {
        this.id = id;
        this.timeout = timeout;
        this.key = key;
        this.lease = lease;
        this.taken = taken;
    }

    public long id() {
        return id;
    }

    public Duration timeout() {
        return timeout;
    }

    /** Returns how long heartbeats can skip renewal: the lease exceeds the timeout by this much. */
    public Duration slack() {
        return slack(timeout);
    }

    static Duration slack(Duration timeout) {
        return timeout.dividedBy(8);
    }

    Key key() {
        return key;
    }

    LeaseId lease() {
        return lease;
    }

    Revision taken() {
        return taken;
    }

    /** Rejects all writes of this connection that are not yet proposed. */
    void detach() {
        detached = true;
    }

    void requireHeld(Optional<KeyValue> stored) {
        KeyValue present = stored.orElseThrow(() -> new ZnodeException(Reason.SESSION_EXPIRED));
        ZnodeException.require(!detached && present.modified().equals(taken), Reason.SESSION_MOVED);
    }
}
