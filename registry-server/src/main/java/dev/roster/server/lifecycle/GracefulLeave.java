package dev.roster.server.lifecycle;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes this member out of the cluster so that nobody misses it: another one leads first, balancers are told, streams and
 * connections end as at every stop, and what was begun is answered by a member that still is one. Only then is it taken out, and
 * the process ends. When that is refused, the member serves again.
 *
 * <p>May be used by any thread.
 */
public final class GracefulLeave {

    /** Under which another member asks this one to leave; the answer is empty when it has, else why it stays. */
    public static final String SUBJECT = "member/leave";

    /** For balancers, which ask every few seconds whether a member is ready. */
    static final Duration NOTICE = Duration.ofSeconds(5);

    private static final Logger log = LoggerFactory.getLogger("roster.stop");

    private final Seat seat;
    private final Service service;
    private final AtomicBoolean underWay = new AtomicBoolean();

    /** The part that this member has in the cluster. */
    public interface Seat {

        /** Has another member lead if this one does; tells whether it does not lead then. */
        boolean resign();

        /**
         * Has this member taken out.
         *
         * @return why that can't be, empty when it is done
         */
        String giveUp();
    }

    /** What this member does for its callers. */
    public interface Service {

        /** Says that it is not ready, and goes on for a while. */
        void giveNotice(Duration notice);

        /** Takes nothing new, and returns when all that was begun is answered. */
        void cease();

        /** Begins again. */
        void resume();

        /** Ends the process, soon after this returns. */
        void end();
    }

    public GracefulLeave(Seat seat, Service service) {
        this.seat = seat;
        this.service = service;
    }

    /** Tells whether this member is leaving. */
    public boolean isUnderWay() {
        return underWay.get();
    }

    /** Leaves, on a thread of its own: whoever asks is to be answered before. */
    void begin() {
        if (underWay.compareAndSet(false, true)) {
            Thread.ofPlatform().name("departure").start(this::goThrough);
        }
    }

    /**
     * Leaves.
     *
     * @return why this member stays, empty when it is out
     */
    public String leave() {
        if (!underWay.compareAndSet(false, true)) {
            return "it is leaving already";
        }
        return goThrough();
    }

    private String goThrough() {
        String refusal = "it failed to leave; its log says why";
        try {
            refusal = tryToLeave();
        } catch (RuntimeException e) {
            // Whatever it was: a member that neither serves nor leaves helps nobody.
            log.error("This member could not leave the cluster", e);
        }
        if (refusal.isEmpty()) {
            log.info("This member was removed from the cluster and ends");
            service.end();
        } else {
            underWay.set(false);
            log.warn("This member was to leave the cluster and stays: {}", refusal);
            service.resume();
        }
        return refusal;
    }

    private String tryToLeave() {
        if (!seat.resign()) {
            return "it leads, and no other voter takes over";
        }
        service.giveNotice(NOTICE);
        service.cease();
        return seat.giveUp();
    }
}
