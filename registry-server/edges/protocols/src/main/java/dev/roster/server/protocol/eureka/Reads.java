package dev.roster.server.protocol.eureka;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Decides which reads this member serves. Thread-safe; never blocks. */
final class Reads {

    private final NamespaceName namespace;
    private final ResponseCache answers;
    private final Pollers pollers;
    private final BooleanSupplier ready;
    private final Counter refusedDeltas;

    /** @param ready whether this member knows a leader and has caught up */
    Reads(NamespaceName namespace, ResponseCache answers, Pollers pollers, BooleanSupplier ready,
            MeterRegistry meters) {
        this.namespace = namespace;
        this.answers = answers;
        this.pollers = pollers;
        this.ready = ready;
        this.refusedDeltas = Counter.builder("roster.eureka.deltas.refused")
                .description("Eureka delta polls that got 403, which forces a full fetch").register(meters);
    }

    CompletableFuture<Reply> answer(Caller caller, RegistryQuery question, Document.Format format) {
        // A client that is denied keeps its copy; one that gets an empty list forgets every instance.
        caller.requireSomewhere(Role.READER, namespace, AccessScope.Kind.SERVICES);
        return switch (question) {
            case RegistryQuery.Delta delta -> delta(caller, delta, format);
            case RegistryQuery.Everything all -> answers.to(caller, all, format).thenApply(reply -> {
                pollers.fetchedAll(caller);
                return reply;
            });
            case RegistryQuery.App _,RegistryQuery.Instance _,RegistryQuery.Vip _,RegistryQuery.Repair _ ->
                answers.to(caller, question, format);
        };
    }

    /**
     * A client stays with a member as long as it responds. A partitioned member would report no changes, so it fails
     * deltas, and clients move on with their cached copy. Starting applications have no copy, so all other reads are
     * served without a leader.
     */
    private CompletableFuture<Reply> delta(Caller caller, RegistryQuery.Delta delta, Document.Format format) {
        if (!ready.getAsBoolean()) {
            throw Reply.refusal(ProblemKind.NO_LEADER, "This member may have missed changes; ask another one");
        }
        return answers.to(caller, delta, format)
                .thenCompose(reply -> switch (pollers.poll(caller, delta, reply instanceof Content)) {
                    case DELTA -> CompletableFuture.completedFuture(reply);
                    case REPAIR -> answers.to(caller, new RegistryQuery.Repair(delta.byAddress()), format);
                    case FETCH_ALL -> {
                        refusedDeltas.increment();
                        yield CompletableFuture.completedFuture(Reply.FETCH_ALL);
                    }
                });
    }
}
