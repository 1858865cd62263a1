package dev.roster.server.cluster;

import dev.roster.server.store.StoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches whether self-preservation is suspending lease expiry. Call {@link #refresh} every second or two; the other
 * methods are thread-safe and never block.
 */
public final class ExpiryNotice {
    private static final Logger log = LoggerFactory.getLogger(ExpiryNotice.class);

    private final LeaseExpiry expiry;
    private volatile boolean heldBack;

    public ExpiryNotice(LeaseExpiry expiry) {
        this.expiry = expiry;
    }

    /** Queries the leader; without a leader, keeps the last value. */
    public void refresh() {
        try {
            heldBack = expiry.state().heldBack();
        } catch (StoreException e) {
            log.debug("Could not determine whether self-preservation is active", e);
        }
    }

    /** Returns the value that the leader last reported. */
    public boolean isHeldBack() {
        return heldBack;
    }
}
