package dev.roster.client;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The lease and the condition of a put. Immutable: each method returns a new one. */
public final class PutOptions {
    private static final PutOptions NONE = new PutOptions(null, null, null);

    private final @Nullable Duration ttl;
    private final @Nullable String lease;
    private final @Nullable Long modRevision;

    private PutOptions(@Nullable Duration ttl, @Nullable String lease, @Nullable Long modRevision) {
        this.ttl = ttl;
        this.lease = lease;
        this.modRevision = modRevision;
    }

    /** Returns the options of a put without lease or condition. */
    public static PutOptions none() {
        return NONE;
    }

    /** Gives the key a lease of its own, of whole seconds, which is returned in the response. */
    public PutOptions withTtl(Duration time) {
        return new PutOptions(time, null, modRevision);
    }

    /** Attaches the key to a lease that was {@linkplain KeyOperations#grantLease granted}. */
    public PutOptions withLease(String id) {
        return new PutOptions(null, id, modRevision);
    }

    /** Keeps the key's current lease, if any. */
    public PutOptions keepingLease() {
        return withLease("keep");
    }

    /** Puts the key only if there is none. */
    public PutOptions ifAbsent() {
        return ifWrittenAt(0);
    }

    /** Puts the key only if this is its {@code modRevision}. */
    public PutOptions ifWrittenAt(long revision) {
        return new PutOptions(ttl, lease, revision);
    }

    ApiCall applyTo(ApiCall put) {
        return (modRevision == null ? put : put.replacing(modRevision)).query("ttl", ttl).query("lease", lease);
    }
}
