package dev.roster.server.api.registry;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.environment.NamespaceMemory;
import dev.roster.server.registry.Discovery;
import dev.roster.server.security.Caller;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.time.InstantSource;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Caches encoded responses about services. A response is encoded on demand after the service has changed, once for all
 * concurrent requests; later requests share the bytes, at the cost of checking for changes since. Thread-safe.
 */
@Component
final class PreparedResponses implements NamespaceMemory {

    /**
     * Cache size: the responses for as many instances as the heap suits. Rarely used ones are evicted,
     * and all give way when the heap is short, as while a snapshot is installed.
     */
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 6;

    /**
     * Limit (Service discovery): Revisions by which the body of an unchanged lookup may lag the header {@code
     * Roster-Revision}.
     *
     * <p>Revisions after which a response is re-encoded even if the service is unchanged: a watch must be able to
     * start at the revision in the response, and only 200,000 revisions are retained.
     */
    private static final long MAX_AGE = 10_000;

    private final Discovery discovery;
    private final JsonMapper json;
    private final InstantSource clock;
    private final Cache<LookupQuery, PreparedResponse> answers = Caffeine.newBuilder().executor(Runnable::run)
            .maximumWeight(MAX_BYTES)
            .weigher((LookupQuery _, PreparedResponse answer) -> answer.weight()).softValues().build();
    private final Counter encoded;
    private final Counter shared;
    private final AtomicLong sweptAt = new AtomicLong();

    PreparedResponses(Discovery discovery, JsonMapper json, InstantSource clock, MeterRegistry meters) {
        this.discovery = discovery;
        this.json = json;
        this.clock = clock;
        this.encoded = Counter.builder("roster.registry.answers.encoded")
                .description("Lookup responses that had to be encoded").register(meters);
        this.shared = Counter.builder("roster.registry.answers.shared")
                .description("Lookup responses served from the cache").register(meters);
        Gauge.builder("roster.registry.answers.kept", answers,
                all -> all.policy().eviction().map(eviction -> eviction.weightedSize().orElse(0)).orElse(0L))
                .baseUnit("bytes").description("Size of the cache of lookup responses, at most a sixth of the heap")
                .register(meters);
    }

    /**
     * A response that is not encoded yet.
     *
     * @param tag identifies this state
     * @param changesAt when it expires even without a change, null if it does not
     */
    record Fresh(long revision, String tag, @Nullable Instant changesAt, Object body) {}

    /**
     * Returns a currently valid response.
     *
     * @param read computes the response if no valid one is cached; its exceptions propagate
     */
    PreparedResponse get(Caller caller, LookupQuery question, Supplier<Fresh> read) {
        PreparedResponse known = find(caller, question);
        if (known != null) {
            return known;
        }
        PreparedResponse renewed = answers.asMap().compute(question,
                (_, present) -> renewed(caller, question, present, read));
        dropOld(renewed.madeAt());
        return renewed;
    }

    /** A response that is too old is never served again, and only the same query would replace it. */
    private void dropOld(long revision) {
        long last = sweptAt.get();
        if (revision - last > MAX_AGE && sweptAt.compareAndSet(last, revision)) {
            answers.asMap().values().removeIf(answer -> !isYoung(answer, revision));
        }
    }

    /** Returns the cached response if it is still valid, else null. */
    @Nullable
    PreparedResponse find(Caller caller, LookupQuery question) {
        PreparedResponse known = answers.getIfPresent(question);
        if (known == null || !isTrue(caller, question, known)) {
            return null;
        }
        shared.increment();
        return known;
    }

    /** Runs for one request at a time; those that waited meanwhile reuse its result. */
    private PreparedResponse renewed(Caller caller, LookupQuery question, @Nullable PreparedResponse present,
            Supplier<Fresh> read) {
        if (present != null && isTrue(caller, question, present)) {
            shared.increment();
            return present;
        }
        Fresh fresh = read.get();
        if (present != null && present.tag().equals(fresh.tag()) && isYoung(present, fresh.revision())) {
            present.isTrueAt(fresh.revision());
            shared.increment();
            return present;
        }
        encoded.increment();
        return new PreparedResponse(fresh.tag(), fresh.revision(), fresh.changesAt(),
                json.writeValueAsBytes(fresh.body()));
    }

    private boolean isTrue(Caller caller, LookupQuery question, PreparedResponse answer) {
        Instant changesAt = answer.changesAt();
        if (changesAt != null && !clock.instant().isBefore(changesAt)) {
            return false;
        }
        OptionalLong present = discovery.unchangedSince(caller, question.service(), answer.trueAt());
        if (present.isEmpty() || !isYoung(answer, present.getAsLong())
                || question.dependencyChangedSince(answer.trueAt())) {
            return false;
        }
        answer.isTrueAt(present.getAsLong());
        return true;
    }

    private static boolean isYoung(PreparedResponse answer, long revision) {
        return revision - answer.madeAt() <= MAX_AGE;
    }

    @Override
    public void forget(NamespaceName namespace) {
        answers.asMap().keySet().removeIf(query -> query.service().namespace().equals(namespace));
    }
}
