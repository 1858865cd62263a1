package dev.roster.server.rollout.analysis;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.RolloutPolicy;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the query of a rollout policy, which returns a series while something is wrong, like an alert. Queries run in the
 * background, so a slow Prometheus delays no rollback. Thread-safe.
 */
public final class MetricQueries {
    /** For a server that has no address of Prometheus. */
    public static final Source NO_SOURCE = (_, _) -> {
        throw new IOException("roster.rollout.prometheus.url is not set");
    };

    /** Limit (Canaries): Prometheus queries that a member runs at once. */
    private static final int MAX_CONCURRENT = 8;
    /** Limit (Canaries): Rollouts whose Prometheus query a member evaluates; further ones wait. */
    private static final int MAX_QUERIES = 2000;
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration VALID = Duration.ofSeconds(30);
    /** So that a status has a result the first time. */
    private static final long FIRST_WAIT_MILLIS = 300;
    private static final Result PENDING = new Result(State.UNKNOWN, "The Prometheus query has no result yet");

    private final Map<Question, Asked> asked = new HashMap<>();
    private final Semaphore running = new Semaphore(MAX_CONCURRENT, true);
    private final Source source;
    private final Duration scrapeInterval;
    private final InstantSource clock;
    private final Executor executor;

    /** Runs instant queries. May block for some seconds. */
    @FunctionalInterface
    public interface Source {
        /**
         * Returns the number of series in a result.
         *
         * @param at null for now
         * @throws IOException with a message that readers of the rollout may see
         */
        long count(String query, @Nullable Instant at) throws IOException;
    }

    /** The instances that have a change. An empty set stands for any value. */
    public record Target(NamespaceName namespace, Set<String> services, Set<String> versions, Set<String> hosts) {

        String fill(String query) {
            return query.replace("$namespace", namespace.value()).replace("$service", anyOf(services))
                    .replace("$version", anyOf(versions)).replace("$host", anyOf(hosts));
        }

        /** Applications choose these values, so any character with a meaning in PromQL becomes a wildcard. */
        private static String anyOf(Set<String> values) {
            return values.isEmpty()
                    ? ".*"
                    : values.stream().map(one -> one.replaceAll("[^\\w:-]", ".")).sorted()
                            .collect(Collectors.joining("|", "(", ")"));
        }
    }

    private enum State {
        PASSED, UNKNOWN, FAILED
    }

    /** What a query shows. */
    public static final class Result {
        /** For a rollout without a query. */
        public static final Result NONE = new Result(State.PASSED, "");

        private final State state;
        private final String message;

        private Result(State state, String message) {
            this.state = state;
            this.message = message;
        }

        /** Returns whether the step must wait. */
        public boolean holds() {
            return state == State.UNKNOWN;
        }

        /** Adds it to the judgement of the requests. An empty result makes nothing healthy: the metric may not exist. */
        public Judgement addTo(Judgement requests) {
            if (requests.failed() || message.isEmpty()) {
                return requests;
            }
            return state == State.FAILED
                    ? new Judgement(Judgement.Kind.FAILING, message)
                    : new Judgement(
                            holds() && requests.kind() == Judgement.Kind.HEALTHY
                                    ? Judgement.Kind.NOT_JUDGED
                                    : requests.kind(),
                            requests.message() + ". " + message);
        }
    }

    private record Question(String query, @Nullable String dataQuery, Instant since, Instant stepSince) {}

    /** @param previous holds until the result arrives */
    private record Asked(Instant at, CompletableFuture<Result> result, Result previous) {}

    /** @param executor provides a thread for each query */
    public MetricQueries(Source source, Duration scrapeInterval, InstantSource clock, Executor executor) {
        this.source = source;
        this.scrapeInterval = scrapeInterval;
        this.clock = clock;
        this.executor = executor;
    }

    /** Rejects a policy with a new query that cannot be evaluated now. */
    public void validate(NamespaceName namespace, RolloutPolicy wanted, RolloutPolicy current) {
        validate(namespace, "query", wanted.query(), current.query());
        validate(namespace, "dataQuery", wanted.dataQuery(), current.dataQuery());
    }

    private void validate(NamespaceName namespace, String field, @Nullable String query, @Nullable String current) {
        if (query == null || query.equals(current)) {
            return;
        }
        try {
            if (!running.tryAcquire()) {
                throw new IOException("too many queries are running; try again");
            }
            try {
                var _ = source.count(new Target(namespace, Set.of(), Set.of(), Set.of()).fill(query), null);
            } finally {
                running.release();
            }
        } catch (IOException e) {
            throw new InvalidArgumentException(field, query, "one that Prometheus evaluates, but " + e.getMessage());
        }
    }

    /**
     * Returns the latest result of a policy's queries.
     *
     * @param since when the first instances got the change
     * @param stepSince when those of the current step did
     */
    public Result check(RolloutPolicy policy, Target target, Instant since, Instant stepSince) {
        String query = policy.query();
        if (query == null) {
            return Result.NONE;
        }
        boolean idle = running.availablePermits() > 0;
        Instant now = clock.instant();
        Asked latest = ask(new Question(target.fill(query),
                Optional.ofNullable(policy.dataQuery()).map(target::fill).orElse(null), since, stepSince), now);
        if (latest == null || now.isAfter(latest.at.plus(VALID))) {
            return PENDING;
        }
        return idle && latest.at.equals(now) && latest.previous.equals(PENDING)
                ? latest.result.copy().completeOnTimeout(PENDING, FIRST_WAIT_MILLIS, TimeUnit.MILLISECONDS).join()
                : latest.result.getNow(latest.previous);
    }

    private synchronized @Nullable Asked ask(Question question, Instant now) {
        Asked last = asked.get(question);
        if (last != null && (!last.result.isDone() || now.isBefore(last.at.plus(INTERVAL)))) {
            return last;
        }
        asked.values().removeIf(one -> one.result.isDone() && now.isAfter(one.at.plus(VALID)));
        return asked.compute(question, (_, valid) -> valid == null && asked.size() >= MAX_QUERIES
                ? null
                : new Asked(now, CompletableFuture.supplyAsync(() -> evaluate(question), executor),
                        valid == null ? PENDING : valid.result.join()));
    }

    /** A problem that is older than the change does not roll it back, since the change may be the fix. */
    private Result evaluate(Question question) {
        running.acquireUninterruptibly();
        try {
            long series = source.count(question.query, null);
            if (series == 0) {
                return withoutSeries(question);
            }
            long before = source.count(question.query, question.since);
            return new Result(series > before ? State.FAILED : State.UNKNOWN,
                    "The Prometheus query returns " + series + " series, against " + before + " before");
        } catch (IOException | RuntimeException e) {
            return new Result(State.UNKNOWN, "The Prometheus query has no result: " + e.getMessage());
        } finally {
            running.release();
        }
    }

    private Result withoutSeries(Question question) throws IOException {
        // A rate needs two samples.
        if (clock.instant().isBefore(question.stepSince.plus(scrapeInterval.multipliedBy(2)))) {
            return new Result(State.UNKNOWN, "Prometheus may not have scraped this step twice yet");
        }
        return question.dataQuery != null && source.count(question.dataQuery, null) == 0
                ? new Result(State.UNKNOWN, "The Prometheus data query returns no series, so the data is missing")
                : new Result(State.PASSED, "The Prometheus query returns no series");
    }
}
