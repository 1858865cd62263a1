package dev.roster.server.admission;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.security.NamespaceQuota;
import dev.roster.server.security.Quotas;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToIntFunction;

/**
 * Limits the concurrent requests or streams of each namespace at this member, by its {@link NamespaceQuota}. A
 * namespace without a limit is not counted. Thread-safe.
 */
public final class NamespaceLoad {
    private final String what;
    private final Quotas quotas;
    private final ToIntFunction<NamespaceQuota> limit;
    private final Duration retryAfter;
    private final Counter refused;
    private final ConcurrentHashMap<NamespaceName, Integer> taken = new ConcurrentHashMap<>();

    /** @param what what is counted, in the plural, such as {@code requests} */
    public NamespaceLoad(String what, Quotas quotas, ToIntFunction<NamespaceQuota> limit, Duration retryAfter,
            MeterRegistry meters) {
        this.what = what;
        this.quotas = quotas;
        this.limit = limit;
        this.retryAfter = retryAfter;
        this.refused = Counter.builder("roster.namespace.refused").tag("what", what)
                .description("Requests and streams rejected by a namespace's quota").register(meters);
    }

    /** Takes one in a namespace, as {@link #take(Collection)} does. */
    public Runnable take(NamespaceName namespace) {
        return limit.applyAsInt(quotas.of(namespace)) == NamespaceQuota.NONE ? () -> {} : take(List.of(namespace));
    }

    /**
     * Takes one in each namespace, or none and throws a {@link ProblemException} with status 429.
     *
     * @return releases them; idempotent
     */
    public Runnable take(Collection<NamespaceName> namespaces) {
        Set<NamespaceName> counted = new TreeSet<>();
        for (NamespaceName namespace : new TreeSet<>(namespaces)) {
            int most = limit.applyAsInt(quotas.of(namespace));
            if (most == NamespaceQuota.NONE) {
                continue;
            }
            counted.add(namespace);
            if (taken.merge(namespace, 1, Integer::sum) > most) {
                counted.forEach(this::give);
                refused.increment();
                throw new ProblemException(ProblemReport.of(ProblemKind.TOO_MANY_REQUESTS,
                        "Namespace " + namespace + " may have " + most + " " + what + " at the same time at a member")
                        .withRetryAfter(retryAfter));
            }
        }
        AtomicBoolean given = new AtomicBoolean(counted.isEmpty());
        return () -> {
            if (!given.getAndSet(true)) {
                counted.forEach(this::give);
            }
        };
    }

    private void give(NamespaceName namespace) {
        taken.computeIfPresent(namespace, (_, count) -> count == 1 ? null : count - 1);
    }
}
