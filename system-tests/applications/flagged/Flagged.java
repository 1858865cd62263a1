package flagged;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dev.openfeature.contrib.providers.flagd.Config;
import dev.openfeature.contrib.providers.flagd.FlagdOptions;
import dev.openfeature.contrib.providers.flagd.FlagdProvider;
import dev.openfeature.contrib.providers.ofrep.OfrepProvider;
import dev.openfeature.contrib.providers.ofrep.OfrepProviderOptions;
import dev.openfeature.sdk.BaseEvaluation;
import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.EvaluationContext;
import dev.openfeature.sdk.ImmutableContext;
import dev.openfeature.sdk.OpenFeatureAPI;
import dev.openfeature.sdk.Structure;
import dev.openfeature.sdk.Value;
import dev.roster.client.flags.FlagJson;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Evaluates flags with the starter's provider, with OpenFeature's OFREP provider, and with flagd's evaluator. */
@SpringBootApplication
@RestController
public class Flagged {
    private static final Map<String, Object> TARGETED = Map.of("checkout", false, "theme", "?", "limit", 7, "discount", 0.5,
            "layout", Map.of("fallback", true));

    private final Client local;
    private final Client remote;
    private final Client flagd;

    Flagged(Client local, Environment environment) throws Exception {
        this.local = local;
        String token = Files.readString(Path.of("token")).strip();
        OpenFeatureAPI.getInstance().setProviderAndWait("ofrep", OfrepProvider.constructProvider(OfrepProviderOptions.builder()
                .baseUrl(environment.getRequiredProperty("ofrep")).requestTimeout(Duration.ofSeconds(60))
                .headers(ImmutableMap.of("Authorization", ImmutableList.of("Bearer " + token))).build()));
        remote = OpenFeatureAPI.getInstance().getClient("ofrep");
        OpenFeatureAPI.getInstance().setProviderAndWait("flagd", new FlagdProvider(FlagdOptions.builder()
                .resolverType(Config.Resolver.FILE).offlineFlagSourcePath("classes/flags.json").deadline(60_000).build()));
        flagd = OpenFeatureAPI.getInstance().getClient("flagd");
    }

    public static void main(String[] args) {
        SpringApplication.run(Flagged.class, args);
    }

    @GetMapping("/fixed")
    String fixed() {
        return local.getBooleanValue("fixed", false) + " " + local.getProviderState();
    }

    /** Compares 100 contexts, appends them to the file "cases", and returns the first difference. */
    @GetMapping("/compare")
    String compare(@RequestParam long seed) throws Exception {
        Random random = new Random(seed);
        List<String> cases = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            Map<String, Object> attributes = attributes(random);
            EvaluationContext context = new ImmutableContext(Structure.mapToStructure(attributes).asMap());
            Map<String, Object> fallbacks = new TreeMap<>(TARGETED);
            fallbacks.putAll(i == 0 ? Map.of("fixed", false, "disabled", false, "absent", true) : Map.of());
            for (String key : fallbacks.keySet()) {
                Object fallback = fallbacks.get(key);
                // Before 0.13, flagd's provider assigns percentages by an older formula.
                List<?> results = Stream.of(local, remote, flagd).limit(key.equals("checkout") ? 2 : 3)
                        .map(client -> outcome(evaluate(client, key, fallback, context))).toList();
                if (results.stream().distinct().count() > 1) {
                    return key + " for " + attributes + " by the starter, OFREP and flagd: " + results;
                }
                cases.add(FlagJson.compact(Map.of("key", key, "fallback", fallback, "context", attributes, "expected", results.get(0))));
            }
        }
        Files.write(Path.of("cases"), cases, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        return "equal";
    }

    private static BaseEvaluation<?> evaluate(Client client, String key, Object fallback, EvaluationContext c) {
        if (fallback instanceof Boolean b) {
            return client.getBooleanDetails(key, b, c);
        }
        if (fallback instanceof String s) {
            return client.getStringDetails(key, s, c);
        }
        if (fallback instanceof Integer i) {
            return client.getIntegerDetails(key, i, c);
        }
        if (fallback instanceof Double d) {
            return client.getDoubleDetails(key, d, c);
        }
        Value v = Value.objectToValue(fallback);
        return client.getObjectDetails(key, v, c);
    }

    /** Without a variant only the value counts: both OFREP providers report the code default as an error. */
    private static List<Object> outcome(BaseEvaluation<?> result) {
        Object value = result.getValue() instanceof Value object ? object.asStructure().asObjectMap() : result.getValue();
        return result.getVariant() == null
                ? List.of(value)
                : List.of(value, result.getVariant(), result.getReason());
    }

    private static Map<String, Object> attributes(Random random) {
        Map<String, Object> all = new TreeMap<>(Map.of(
                "targetingKey", pick(random, "u", "ü-", "用户", "😀", "\"\\") + random.nextInt(1_000_000),
                "email", pick(random, "a", "b", "é") + random.nextInt(10_000) + pick(random, "@example.com", "@example.org", "@example.net"),
                "version", pick(random, "", "v") + random.nextInt(3) + "." + random.nextInt(3) + pick(random, ".0", ".0-rc.1", ".0-rc.10", ".3+7", ".0.0"),
                "age", random.nextInt(5) == 0 ? (Object) Integer.toString(random.nextInt(90)) : random.nextInt(90),
                "country", pick(random, "DE", "FR", "US", ""), "basket", random.nextDouble(120), "beta", random.nextBoolean(),
                "org", Map.of("plan", pick(random, "free", "pro")),
                "roles", List.of(pick(random, "admin", "user"), pick(random, "operator", "guest")).subList(0, random.nextInt(3))));
        all.keySet().removeIf(name -> random.nextInt(10) == 0);
        return all;
    }

    private static String pick(Random random, String... options) {
        return options[random.nextInt(options.length)];
    }
}
