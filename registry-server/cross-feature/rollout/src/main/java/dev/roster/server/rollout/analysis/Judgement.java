package dev.roster.server.rollout.analysis;

import java.util.Locale;

/**
 * The result of an analysis.
 *
 * @param message the evidence, or what is missing; it quotes nothing but counts and instance ids
 */
public record Judgement(Kind kind, String message) {
    public static final Judgement NO_REQUESTS = new Judgement(Kind.NOT_JUDGED, "No requests");

    /** In the order in which the worst of several is chosen. */
    public enum Kind {
        /** Too few requests on either side. */
        NOT_JUDGED, HEALTHY,
        /** It looks worse than allowed, but that is not certain yet. */
        SUSPECT,
        /** It is surely slower than allowed. */
        SLOW,
        /** Its requests began to fail later, or its instances were ejected or keep restarting. */
        FAILING,
        /** Its requests have got 4xx statuses since the change. */
        REJECTING_FROM_THE_START,
        /** Its requests have had errors or timeouts since the change. */
        FAILING_FROM_THE_START
    }

    public boolean failed() {
        return kind.compareTo(Kind.SLOW) >= 0;
    }

    /** Returns the verdict as the API names it. */
    public String verdict() {
        return failed() ? "failed" : kind.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the worse of two; this one if they are alike. */
    public Judgement orWorse(Judgement other) {
        return other.kind.compareTo(kind) > 0 ? other : this;
    }
}
