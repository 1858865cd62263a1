package dev.roster.server.capacity;

import dev.roster.server.store.Key;
import dev.roster.server.store.ReadView;
import java.util.HashMap;
import java.util.Map;

/** What one caller has added to a full store through this member, as far as it is still there. Not thread-safe. */
final class Charges {
    private static final int FIRST_SWEEP = 256;

    private final Map<Key, Long> byKey = new HashMap<>();
    private int sweepAt = FIRST_SWEEP;
    private long inFlight;

    long used(ReadView view) {
        sweep(view);
        return inFlight + byKey.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Charges a write that begins, and returns what to run when it has ended. */
    Runnable add(Demand demand, ReadView view) {
        if (byKey.size() >= sweepAt) {
            sweep(view);
        }
        inFlight += demand.total();
        return () -> {
            inFlight -= demand.total();
            demand.byKey.forEach((key, bytes) -> byKey.merge(key, bytes, Growth::sum));
        };
    }

    /** Forgets keys that are gone, such as those of ended sessions and failed writes. */
    private void sweep(ReadView view) {
        byKey.keySet().removeIf(key -> view.find(key).isEmpty());
        sweepAt = Math.max(FIRST_SWEEP, 2 * byKey.size());
    }
}
