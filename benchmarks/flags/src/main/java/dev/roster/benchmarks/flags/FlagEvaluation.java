package dev.roster.benchmarks.flags;

import dev.openfeature.contrib.providers.flagd.Config;
import dev.openfeature.contrib.providers.flagd.FlagdOptions;
import dev.openfeature.contrib.providers.flagd.FlagdProvider;
import dev.openfeature.sdk.EvaluationContext;
import dev.openfeature.sdk.ImmutableContext;
import dev.openfeature.sdk.ProviderEvaluation;
import dev.openfeature.sdk.Value;
import dev.openfeature.sdk.providers.memory.Flag;
import dev.openfeature.sdk.providers.memory.InMemoryProvider;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.spring.flags.RosterFeatureProvider;
import dev.roster.test.RosterProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * One evaluation by the starter's provider, by flagd's in-process provider reading a file,
 * and by OpenFeature's in-memory provider, which has no rule language. The SDK's client would add the same to each.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 4, time = 1)
@Measurement(iterations = 4, time = 1)
@Fork(value = 1, jvmArgsAppend = "-Djmh.shutdownTimeout=0")
public class FlagEvaluation {
    private static final String FLAGS = """
            {"flags": {"plain": {BASE},
              "rule": {BASE, "targeting": {"if": [{"and": [{"ends_with": [{"var": "email"}, "@example.com"]},
                {"in": [{"var": "country"}, ["DE", "FR"]]}]}, "on", "off"]}},
              "split": {BASE, "targeting": {"fractional": [["on", 10], ["off", 90]]}}}}""".replace("BASE", """
            "state": "ENABLED", "variants": {"on": true, "off": false}, "defaultVariant": "off"
            """);

    private final EvaluationContext[] contexts = IntStream.range(0, 1024)
            .mapToObj(i -> new ImmutableContext("user-" + i,
                    Map.of("country", new Value(i % 3 == 0 ? "US" : "DE"), "email",
                            new Value(i + (i % 2 == 0 ? "@example.com" : "@example.org")))))
            .toArray(EvaluationContext[]::new);

    /** The provider and the flag. */
    @Param({"roster:plain", "memory:plain", "flagd:plain", "roster:rule", "flagd:rule", "roster:split",
            "flagd:split"})
    public String subject;

    private Function<EvaluationContext, ProviderEvaluation<Boolean>> evaluator;
    private int next;

    @Setup
    public void prepare() throws Exception {
        String key = subject.substring(subject.indexOf(':') + 1);
        if (subject.startsWith("roster")) {
            RosterFeatureProvider roster = loadedProvider();
            evaluator = context -> roster.getBooleanEvaluation(key, false, context);
        } else if (subject.startsWith("memory")) {
            InMemoryProvider memory = new InMemoryProvider(
                    Map.of(key,
                            Flag.builder().variant("on", true).variant("off", false).defaultVariant("off").build()));
            memory.initialize(contexts[0]);
            evaluator = context -> memory.getBooleanEvaluation(key, false, context);
        } else {
            Path file = Files.writeString(Files.createTempFile("flags", ".json"), FLAGS);
            file.toFile().deleteOnExit();
            FlagdProvider flagd = new FlagdProvider(FlagdOptions.builder().resolverType(Config.Resolver.FILE)
                    .offlineFlagSourcePath(file.toString()).deadline(60_000).build());
            flagd.initialize(contexts[0]);
            evaluator = context -> flagd.getBooleanEvaluation(key, false, context);
        }
        Objects.requireNonNull(evaluate().getVariant(), "the flag was not evaluated");
    }

    /** The provider keeps its flags when the server stops, which leaves the cores to the measurement. */
    private static RosterFeatureProvider loadedProvider() {
        try (RosterProcess server = RosterProcess.builder().build().start().awaitReady()) {
            server.client().configs().create("roster.flags.shop", new PublishRequest(ConfigFormat.JSON, FLAGS, null));
            RosterFeatureProvider provider = new RosterFeatureProvider(server.client(), List.of("shop"),
                    Duration.ofMinutes(1),
                    InstantSource.system(), Thread.ofPlatform().daemon().factory());
            provider.initialize(null);
            return provider;
        }
    }

    @Benchmark
    public ProviderEvaluation<Boolean> evaluate() {
        return evaluator.apply(contexts[next++ & (contexts.length - 1)]);
    }
}
