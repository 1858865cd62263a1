package dev.roster.server.rollout.analysis;

import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The first report of failing requests.
 *
 * @param versions a hash of the item versions that the instance used then; 0 if a caller reported the failures
 * @param untried whether it had hardly served a request since its last change
 * @param severity from 0 to 100
 */
record Onset(Instant at, int versions, boolean untried, int severity) {

    /** Returns that of some counts, unless too few of them have failed. */
    static @Nullable Onset of(CallCounts counts, Instant now) {
        return worse(null, new Onset(now, 0, false, severity(counts)));
    }

    /** Returns the percentage of failures, lowered for very few calls. */
    static int severity(CallCounts counts) {
        long hanging = Math.max(0, counts.unanswered());
        return (int) (100 * (counts.errors() + hanging) / (counts.calls() + hanging + 1));
    }

    static @Nullable Onset worse(@Nullable Onset known, Onset next) {
        return next.severity >= ErrorWindow.FAILING_PERCENT && next.replaces(known) ? next : known;
    }

    /** Returns whether it starts a new outage, as opposed to continuing the failures of an earlier one. */
    boolean replaces(@Nullable Onset earlier) {
        return earlier == null || severity > 2 * earlier.severity;
    }

    static void write(ValueWriter writer, @Nullable Onset onset) {
        writer.flag(onset != null);
        if (onset != null) {
            writer.instant(onset.at).number(onset.versions).flag(onset.untried).octet(onset.severity);
        }
    }

    static @Nullable Onset read(ValueReader in) {
        return in.flag("failing")
                ? new Onset(in.instant("at"), (int) in.number("versions"), in.flag("untried"), in.octet("severity"))
                : null;
    }
}
