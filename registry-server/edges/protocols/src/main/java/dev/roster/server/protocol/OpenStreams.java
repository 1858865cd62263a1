package dev.roster.server.protocol;

import dev.roster.server.cluster.ClientGate;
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
import java.util.function.BooleanSupplier;

/**
 * Limits the streams and long polls of all protocols, and ends them when rights end, or the member stops or is no longer current. Thread-safe.
 */
public final class OpenStreams {

    private final int max;
    private final Reauthorization reauthorization;
    private final Map<CallContext<?>, Caller> calls = new ConcurrentHashMap<>();
    private volatile boolean stopping;
    private volatile BooleanSupplier current = () -> true;

    public OpenStreams(int max, Reauthorization reauthorization, MeterRegistry meters) {
        this.max = max;
        this.reauthorization = reauthorization;
        Gauge.builder("roster.protocol.streams", calls, Map::size)
                .description("Open streams and long polls of foreign protocols").register(meters);
    }

    /** Ends all streams and rejects new ones, so that clients move to another member. */
    public void stop() {
        stopping = true;
        endAll();
    }

    /** Acts as if stopped while the gate is closed: the clients of every protocol know how to leave a stopping server. */
    public void guardWith(ClientGate gate) {
        current = gate::isOpen;
        gate.onClose(this::endAll);
        gate.onIsolated(this::endAll);
    }

    private void endAll() {
        ProblemException reason = stopped();
        calls.keySet().forEach(call -> call.end(reason));
    }

    public void resume() {
        stopping = false;
    }

    boolean isStopping() {
        return stopping || !current.getAsBoolean();
    }

    /** The call must be removed again, also if this throws. */
    void add(CallContext<?> call, Caller caller) {
        // Added first: then either this sees the stop, or the stop sees the call.
        calls.put(call, caller);
        if (isStopping()) {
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

    private ProblemException stopped() {
        return new ProblemException(ProblemReport.of(ProblemKind.NO_LEADER,
                stopping ? "This member is stopping" : "This member is cut off or behind; use another member"));
    }
}
