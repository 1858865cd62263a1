package dev.roster.server.coordination;

import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import java.util.Locale;
import java.util.Optional;

/**
 * A barrier at one revision.
 *
 * @param barrier which one
 * @param phase waiting, open or broken
 * @param parties how many have to arrive
 * @param standing how many have arrived and not left
 * @param created its creation revision, which distinguishes it from earlier barriers of the same name
 * @param revision the store revision that this shows
 */
public record BarrierStatus(BarrierKey barrier, BarrierPhase phase, int parties, int standing, long created,
        long revision) {

    /** Reads a barrier, if it exists. Broken is not stored: it means fewer parties are present than arrived. */
    static Optional<BarrierStatus> read(ReadView view, BarrierKey barrier) {
        return view.find(CoordinationKeys.of(barrier)).map(stored -> read(view, barrier, stored));
    }

    /** Reads a barrier from its stored definition. */
    static BarrierStatus read(ReadView view, BarrierKey barrier, KeyValue stored) {
        BarrierDefinition definition = BarrierDefinition.read(stored);
        int standing = (int) view.count(CoordinationKeys.arrivals(barrier));
        return new BarrierStatus(barrier, phase(definition, standing), definition.parties(), standing,
                stored.created().value(), view.revision().value());
    }

    private static BarrierPhase phase(BarrierDefinition definition, int standing) {
        if (definition.open()) {
            return BarrierPhase.OPEN;
        }
        return standing < definition.arrived() ? BarrierPhase.BROKEN : BarrierPhase.WAITING;
    }

    /** The phase of a barrier. It starts as waiting; the other two are final. */
    public enum BarrierPhase {
        /** Not all parties have arrived yet. */
        WAITING,
        /** All parties have arrived; later arrivals pass. */
        OPEN,
        /** A party left before all had arrived; no party passes. */
        BROKEN;

        /** Returns the phase in lower case. */
        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
