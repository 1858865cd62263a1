package dev.roster.server.protocol;

import dev.roster.server.admission.AdmissionPipeline;
import dev.roster.server.admission.BodyBudget;
import dev.roster.server.admission.ConcurrencyLimits;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.problem.ProblemTable;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/** The gates of the protocols that are switched on. Thread-safe. */
public final class CallPipelines {

    /** Most calls that wait on a thread of their own: as many as the web server has. */
    private static final int MAX_THREADS = 4096;

    private final Parts parts;
    private final Map<Protocol, CallPipeline> gates = new EnumMap<>(Protocol.class);

    /**
     * What all gates of a member share.
     *
     * @param threads gives a thread to each task that may block
     */
    public record Parts(CallerCache callers, ConcurrencyLimits concurrency, BodyBudget bodies, OpenStreams lasting,
            ProtocolAudit audit, AdmissionPipeline admission, ProblemTable problems, Executor threads,
            MeterRegistry meters) {}

    /** Makes a gate for each protocol, whose clients work in the namespace beside it. */
    public CallPipelines(Map<Protocol, NamespaceName> namespaces, Parts parts) {
        this.parts = parts;
        Semaphore threads = new Semaphore(MAX_THREADS);
        namespaces.forEach(
                (protocol, namespace) -> gates.put(protocol, new CallPipeline(protocol, namespace, parts, threads)));
    }

    /** Returns the gate of a protocol that is switched on. */
    public CallPipeline of(Protocol protocol) {
        return Objects.requireNonNull(gates.get(protocol), () -> protocol.label() + " is not switched on");
    }

    /** Ends what was let in and would not be now. To be called every second. */
    public void review() {
        parts.callers.forget();
        parts.lasting.endThoseWithoutRights();
    }
}
