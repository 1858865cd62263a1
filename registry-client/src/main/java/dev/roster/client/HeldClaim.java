package dev.roster.client;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A claim that this application holds: a lock, leadership, or permits. Thread-safe.
 *
 * <p>{@link #isHeld} becomes false before the server grants the resource to another client, provided that the clocks of
 * this machine and the server run at the same rate. The only exception is a claim that is revoked manually. However,
 * the claim can be lost between the check and the action, for example during a process pause longer than the time to
 * live. If an action must never happen twice, the protected resource has to check the {@link #fencingToken}.
 */
public final class HeldClaim implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HeldClaim.class);

    private final CoordinationOperations operations;
    private final KeptSession session;
    private final ClaimSpec spec;
    private final String claim;
    private final long fencingToken;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile boolean released;

    HeldClaim(CoordinationOperations operations, KeptSession session, ClaimSpec spec, String claim,
            long fencingToken) {
        this.operations = operations;
        this.session = session;
        this.spec = spec;
        this.claim = claim;
        this.fencingToken = fencingToken;
    }

    /** Returns what is held. */
    public ClaimSpec spec() {
        return spec;
    }

    /** Returns a number that is greater than those of all previous holders. */
    public long fencingToken() {
        return fencingToken;
    }

    /** Returns the name of the claim. */
    public String claim() {
        return claim;
    }

    /** Returns the id of the session that holds it. */
    public String sessionId() {
        return session.id();
    }

    /** Returns whether it is held: neither released nor lost. Does not call the server. */
    public boolean isHeld() {
        return !released && session.isAlive();
    }

    /**
     * Checks with the server whether the claim is still held, which also detects a revocation. Does not claim it again.
     *
     * @throws RosterException if the server is unreachable; {@link #isHeld} returns the last known state
     */
    public boolean verify() {
        return isHeld() && operations.claims(spec.kind(), spec.name()).claims().stream()
                .anyMatch(standing -> standing.claim().equals(claim) && standing.session().equals(session.id())
                        && standing.held());
    }

    /**
     * Registers a callback that runs on a client thread when the session is lost while this claim is held, or
     * immediately if it is already lost.
     */
    public void onLoss(Runnable listener) {
        Runnable unlessReleased = () -> {
            if (!released) {
                listener.run();
            }
        };
        listeners.add(unlessReleased);
        session.onLoss(unlessReleased);
    }

    /**
     * Releases the claim. If the server is unreachable, the release is sent as soon as it is back, or the claim expires
     * with the session.
     *
     * @throws ClaimLostException if it was lost before
     */
    public void release() {
        if (released) {
            return;
        }
        boolean alive = session.isAlive();
        released = true;
        listeners.forEach(session::forget);
        if (!alive) {
            throw lost();
        }
        try {
            operations.endClaim(spec.kind(), spec.name(), claim);
        } catch (RosterRejectedException e) {
            if (e.is("claim-not-found") || e.is("session-not-found")) {
                throw lost();
            }
            throw e;
        } catch (RosterException e) {
            LOG.debug("{} cannot be released yet: {}", spec, e.getMessage());
            session.abandon(new Abandoned(spec.toString(),
                    later -> later.endClaim(spec.kind(), spec.name(), claim)));
        }
    }

    private ClaimLostException lost() {
        return new ClaimLostException(spec + " was lost before it was released: its session ended or it was taken away;"
                + " others may have held it since");
    }

    /** Releases the claim, as {@link #release} does. */
    @Override
    public void close() {
        release();
    }

    @Override
    public String toString() {
        return spec + " with fencing token " + fencingToken;
    }
}
