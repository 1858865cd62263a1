package dev.roster.server.registry;

import dev.roster.server.registry.instance.FlapRules;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Flap detection state. Only changes between healthy and unhealthy count, whether self-reported or from checks;
 * operator overrides, starting and draining do not.
 *
 * @param changes times of the changes, oldest first, up to {@value FlapRules#MAX_CHANGES}, each by the recording
 *     member's clock. Those before the window are dropped at the next change
 * @param damped whether it is kept out of traffic until it has been stable for a while
 */
public record Stability(List<Instant> changes, boolean damped) {

    /** Of an instance that has not changed. */
    public static final Stability STEADY = new Stability(List.of(), false);

    public Stability {
        changes = List.copyOf(changes);
    }

    /** Returns the state after another change. */
    Stability changed(Instant now, FlapRules rules) {
        if (rules.changes() == 0) {
            return STEADY;
        }
        Instant begin = now.minus(rules.window());
        List<Instant> kept = new ArrayList<>(changes.stream().filter(begin::isBefore).toList());
        kept.add(now);
        if (kept.size() > FlapRules.MAX_CHANGES) {
            kept.removeFirst();
        }
        return new Stability(kept, damped || kept.size() >= rules.changes());
    }

    /** Returns whether it is damped and the quiet period has passed. */
    boolean isOver(Instant now, FlapRules rules) {
        return damped && (rules.changes() == 0 || changes.isEmpty()
                || !changes.getLast().plus(rules.quiet()).isAfter(now));
    }
}
