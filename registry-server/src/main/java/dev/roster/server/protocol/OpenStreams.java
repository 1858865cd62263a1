package dev.roster.server.protocol;

import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.security.AccessException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Reauthorization;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The streams and long polls of all protocols: how many there may be, and their end when rights end or the member stops. Thread-safe. */
public final class OpenStreams {

    private final int max;
    private final Reauthorization reauthorization;
    private final Map<CallContext<?>, Caller> calls = new ConcurrentHashMap<>();
    private volatile boolean stopping;

    /** Makes it, for at most so many at the same time. */
    public OpenStreams(int max, Reauthorization reauthorization, MeterRegistry meters) {
        this.max = max;
        this.reauthorization = reauthorization;
        Gauge.builder("roster.protocol.streams", calls, Map::size)
                .description("Open streams and long polls of foreign protocols").register(meters);
    }

    /** Ends all and takes no more, so that their clients go to another member. */
    public void stop() {
        stopping = true;
        ProblemException reason = stopped();
        calls.keySet().forEach(call -> call.end(reason));
    }

    /** Takes them again. */
    public void resume() {
        stopping = false;
    }

    boolean isStopping() {
        return stopping;
    }

    /** Whoever adds one removes it, also when this throws. */
    void add(CallContext<?> call, Caller caller) {
        // Added first: then either this sees the stop, or the stop sees the call.
        calls.put(call, caller);
        if (stopping) {
            throw stopped();
        }
        if (calls.size() > max) {
            throw new ProblemException(
                    ProblemReport.of(ProblemKind.OVERLOADED, "This member has " + max + " streams, its limit"));
        }
    }

    void remove(CallContext<?> call) {
        calls.remove(call);
    }

    void endThoseWithoutRights() {
        Set<Caller> allowed = Collections.newSetFromMap(new IdentityHashMap<>());
        calls.forEach((call, caller) -> {
            try {
                if (!allowed.contains(caller)) {
                    reauthorization.check(caller);
                    allowed.add(caller);
                }
            } catch (AccessException e) {
                call.end(e);
            }
        });
    }

    private static ProblemException stopped() {
        return new ProblemException(ProblemReport.of(ProblemKind.NO_LEADER, "This member is stopping"));
    }
}
