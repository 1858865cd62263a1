package dev.roster.server.protocol.config;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.roster.server.admission.CallerQuota;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.effective.ConfigEnvironments;
import dev.roster.server.config.effective.ConfigEnvironments.Basis;
import dev.roster.server.config.effective.ConfigEnvironments.Reading;
import dev.roster.server.cpu.FairCpuExecutor;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.security.Caller;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.DigestUtils;

/**
 * Builds and caches responses: all instances of an application send the same request. A cached one is served only if
 * its items are unchanged and the caller may read them all, so no invalidation is needed. Thread-safe; may block.
 */
public final class ResponseCache {

    private static final int MAX_KEPT_BYTES = 32 * 1024 * 1024;

    /** Approximate memory overhead of a cache entry. */
    private static final int ENTRY_BYTES = 1024;

    /** Maximum wait for the leader. After that, a stale response beats an application that cannot start. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final ConfigEnvironments environments;
    private final BooleanSupplier caughtUp;
    private final FairCpuExecutor heavy;
    private final Cache<ConfigRequest, Answer> kept = Caffeine.newBuilder().maximumWeight(MAX_KEPT_BYTES)
            .executor(Runnable::run)
            .weigher((ConfigRequest request, Answer answer) -> ENTRY_BYTES + request.bytes() + answer.body.length
                    + answer.basis.bytes())
            .build();

    /** Requests being built. Identical ones wait here, instead of filling the CPU executor's queue. */
    private final Map<ConfigRequest, CountDownLatch> making = new ConcurrentHashMap<>();
    private final Counter made;
    private final Counter unconfirmed;

    /** An immutable body with its entity tag. */
    static final class Answer {
        private final byte[] body;
        private final @Nullable String tag;
        private final Basis basis;
        private final Map<ItemKey, Long> served;

        private Answer(byte[] body, Basis basis, Map<ItemKey, Long> served) {
            this.served = served;
            this.body = body;
            this.tag = basis.showsSecrets() ? null : '"' + DigestUtils.md5DigestAsHex(body) + '"';
            this.basis = basis;
        }

        Map<ItemKey, Long> served() {
            return served;
        }

        byte[] body() {
            return body;
        }

        /** Returns null if it has secrets: tags end up in logs, and would allow guessing a secret. */
        @Nullable
        String tag() {
            return tag;
        }
    }

    /**
     * Creates an empty cache.
     *
     * @param caughtUp whether this member has caught up at least once since it started
     */
    public ResponseCache(ConfigEnvironments environments, BooleanSupplier caughtUp, FairCpuExecutor heavy,
            MeterRegistry meters) {
        this.environments = environments;
        this.caughtUp = caughtUp;
        this.heavy = heavy;
        this.made = Counter.builder("roster.protocol.config.made")
                .description("Spring Cloud Config responses that were not in the cache").register(meters);
        this.unconfirmed = Counter.builder("roster.protocol.config.unconfirmed")
                .description("Reads of clients of Spring Cloud Config that no leader confirmed as current")
                .register(meters);
    }

    /** Returns whether requests are served, even without a leader. */
    boolean isReady() {
        return caughtUp.getAsBoolean();
    }

    /**
     * Returns the response to a request.
     *
     * @throws Exception any failure, as {@link FairCpuExecutor#call} propagates it
     */
    Answer get(Caller caller, ConfigRequest request) throws Exception {
        catchUp();
        Answer known = find(caller, request);
        if (known != null) {
            return known;
        }
        CountDownLatch own = new CountDownLatch(1);
        CountDownLatch other = making.putIfAbsent(request, own);
        try {
            if (other != null) {
                other.await();
            }
            Answer meanwhile = find(caller, request);
            return meanwhile != null ? meanwhile : heavy.call(CallerQuota.holder(caller), () -> make(caller, request));
        } finally {
            making.remove(request, own);
            own.countDown();
        }
    }

    /** These clients fetch only once per refresh, so they would keep what a lagging member gave them. */
    private void catchUp() throws InterruptedException {
        if (!environments.catchUp(PATIENCE)) {
            if (!isReady()) {
                throw new ProblemException(ProblemReport.of(ProblemKind.NO_LEADER,
                        "This member has not caught up since it started; ask another"));
            }
            unconfirmed.increment();
        }
    }

    private @Nullable Answer find(Caller caller, ConfigRequest request) {
        Answer answer = kept.getIfPresent(request);
        return answer != null && answer.basis.holdsFor(caller) ? answer : null;
    }

    private Answer make(Caller caller, ConfigRequest request) {
        Reading reading = environments.open(caller, request.query())
                .orElseThrow(() -> new ProblemException(ProblemReport.of(ProblemKind.NOT_FOUND, "No such label: "
                        + request.label()
                        + ". Let a namespace follow that branch, or name one in roster.protocol.config.labels."
                        + " A tag or a full commit id needs tagsAndCommits in the Git source")));
        byte[] body = new AnswerWriter(request, reading).write();
        Answer answer = new Answer(body, reading.basis(), reading.served());
        kept.put(request, answer);
        made.increment();
        return answer;
    }
}
