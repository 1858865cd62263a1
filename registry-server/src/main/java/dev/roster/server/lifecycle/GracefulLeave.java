package dev.roster.server.lifecycle;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes this member from the cluster without failing requests. It hands over leadership, reports not ready, drains
 * streams and requests, and only then is removed and exits. If the removal is rejected, it serves again. Thread-safe.
 */
public final class GracefulLeave {

    /** The subject of a request to leave. The response is empty on success, otherwise the reason for staying. */
    public static final String SUBJECT = "member/leave";

    /** Time for load balancers to notice that the member is not ready. */
    static final Duration NOTICE = Duration.ofSeconds(5);

    private static final Logger log = LoggerFactory.getLogger("roster.stop");

    private final Seat seat;
    private final Service service;
    private final AtomicBoolean underWay = new AtomicBoolean();

    /** This member's membership in the cluster. */
    public interface Seat {

        /** Hands over leadership, if any; returns whether this member is now not the leader. */
        boolean resign();

        /** Removes this member; returns the reason if that is rejected, otherwise an empty string. */
        String giveUp();
    }

    /** This member's service to clients. */
    public interface Service {

        /** Reports not ready, and keeps serving for the given time. */
        void giveNotice(Duration notice);

        /** Rejects new requests, and returns when those in progress have finished. */
        void cease();

        /** Serves again. */
        void resume();

        /** Ends the process, soon after this returns. */
        void end();
    }

    public GracefulLeave(Seat seat, Service service) {
        this.seat = seat;
        this.service = service;
    }

    /** Returns whether this member is leaving. */
    public boolean isUnderWay() {
        return underWay.get();
    }

    /** Leaves on another thread, because draining waits for the request that asked for it. */
    void begin() {
        if (underWay.compareAndSet(false, true)) {
            Thread.ofPlatform().name("departure").start(this::goThrough);
        }
    }

    /** Leaves; returns the reason if this member stays, otherwise an empty string. */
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
            // After any failure the member must serve again.
            log.error("This member could not leave the cluster", e);
        }
        if (refusal.isEmpty()) {
            log.info("This member was removed from the cluster and is shutting down");
            service.end();
        } else {
            underWay.set(false);
            log.warn("This member was asked to leave the cluster, but cannot: {}", refusal);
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
