package dev.roster.client.flags;

import dev.roster.client.flags.Rule.Constant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compiles the targeting rules of one set, and collects their errors. */
final class RuleCompiler {
    private static final Rule NULL = new Constant(null);

    /** Each error has its own path, which can be long. */
    private static final int MAX_PROBLEMS_OF_RULE = 5;

    private final List<FlagProblem> problems;
    private final Map<String, Shared> shared = new HashMap<>();

    /** The literals that the current rule can return, each with the first place that has it. */
    private final Map<String, String> results = new LinkedHashMap<>();
    private final Set<String> returnedReferences = new HashSet<>();
    private int problemsBefore;

    private record Shared(Rule rule, Set<String> results, int fingerprint) {}

    /** As in flagd, a shared rule cannot refer to another. */
    RuleCompiler(Map<String, @Nullable Object> evaluators, List<FlagProblem> problems) {
        this.problems = problems;
        Map<String, Shared> valid = new HashMap<>();
        evaluators.forEach((name, source) -> {
            Rule rule = top("$evaluators." + name.substring(0, Math.min(name.length(), 128)), source);
            if (problems.size() == problemsBefore) {
                valid.put(name, new Shared(rule, new LinkedHashSet<>(results.keySet()), fingerprint(source)));
            }
        });
        shared.putAll(valid);
    }

    Rule compile(String path, Object source, Set<String> variants) {
        Rule rule = top(path, source);
        results.forEach((name, place) -> {
            if (!variants.contains(name)) {
                reject(place, name, oneOf(variants));
            }
        });
        for (String reference : returnedReferences) {
            Objects.requireNonNull(shared.get(reference)).results.stream().filter(name -> !variants.contains(name))
                    .findFirst().ifPresent(name -> reject(path, name, oneOf(variants) + " from " + reference));
        }
        return rule;
    }

    static String oneOf(Set<String> variants) {
        return variants.stream().limit(10)
                .collect(Collectors.joining(", ", "one of the variants ", variants.size() > 10 ? ", …" : ""));
    }

    /** Returns a hash of a rule and the shared rules that it refers to. */
    int fingerprint(@Nullable Object source) {
        if (source instanceof Map<?, ?> map) {
            Shared target = shared.get(map.get("$ref"));
            return target != null ? target.fingerprint : 31 * map.keySet().hashCode() + fingerprint(map.values());
        }
        return source instanceof Collection<?> parts
                ? parts.stream().map(this::fingerprint).toList().toString().hashCode()
                : Objects.hashCode(source);
    }

    private Rule top(String path, @Nullable Object source) {
        results.clear();
        returnedReferences.clear();
        problemsBefore = problems.size();
        return rule(path, source, true);
    }

    /** @param returned whether the value becomes the result of the whole rule */
    private Rule rule(String path, @Nullable Object source, boolean returned) {
        if (source instanceof Map<?, ?> map) {
            if (map.size() != 1) {
                return reject(path, map, "an object with exactly one operator");
            }
            String name = String.valueOf(map.keySet().iterator().next());
            return operation(path + "." + name, name, map.get(name), returned);
        }
        if (returned && source != null) {
            results.putIfAbsent(Coercion.text(source), path);
        }
        if (source instanceof List<?> list) {
            Rule[] elements = operands(path, list, index -> false);
            if (!Arrays.stream(elements).allMatch(Constant.class::isInstance)) {
                return evaluation -> Operators.values(elements, evaluation);
            }
        }
        return new Constant(source);
    }

    private Rule[] operands(String path, List<?> sources, IntPredicate returned) {
        Rule[] rules = new Rule[sources.size()];
        Arrays.setAll(rules, index -> rule(path + "[" + index + "]", sources.get(index), returned.test(index)));
        return rules;
    }

    private Rule operation(String path, String name, @Nullable Object argument, boolean returned) {
        List<?> sources = argument instanceof List<?> list ? list : Collections.singletonList(argument);
        if (name.equals("$ref")) {
            return reference(path, argument, returned);
        }
        if (name.equals("fractional")) {
            return fractional(path, sources, returned);
        }
        Operators.Operator operator = Operators.ALL.get(name);
        if (operator == null) {
            return reject(path, name,
                    "one of the operators fractional $ref " + String.join(" ", Operators.ALL.keySet()));
        }
        if (sources.size() < operator.least() || sources.size() > operator.most()) {
            return reject(path, sources, operator.arity());
        }
        if (name.equals("sem_ver")) {
            checkVersions(path, sources);
        }
        if (returned && operator.test()) {
            results.putIfAbsent("true", path);
            results.putIfAbsent("false", path);
        }
        return operator.compiler().apply(argument instanceof List
                ? operands(path, sources,
                        index -> returned && name.equals("if") && (index % 2 == 1 || index == sources.size() - 1))
                : new Rule[]{rule(path, argument, false)});
    }

    private Rule reference(String path, @Nullable Object name, boolean returned) {
        Shared target = shared.get(name);
        if (target == null) {
            return reject(path, name, "the name of a valid rule in $evaluators; those cannot use $ref themselves");
        }
        if (returned) {
            returnedReferences.add(String.valueOf(name));
        }
        return target.rule;
    }

    private void checkVersions(String path, List<?> sources) {
        if (!SemanticVersion.RELATIONS.contains(Coercion.text(sources.get(1)))) {
            reject(path + "[1]", sources.get(1), "one of " + String.join(" ", SemanticVersion.RELATIONS));
        }
        for (int index : new int[]{0, 2}) {
            if (!(sources.get(index) instanceof Map) && SemanticVersion.parse(sources.get(index)) == null) {
                reject(path + "[" + index + "]", sources.get(index), "a version such as 1.4.0");
            }
        }
    }

    private Rule fractional(String path, List<?> sources, boolean returned) {
        int first = sources.isEmpty() || sources.get(0) instanceof List ? 0 : 1;
        Rule key = first == 0 ? Evaluation::defaultBucketKey : rule(path + "[0]", sources.get(0), false);
        Rule[] variants = new Rule[sources.size() - first];
        Rule[] weights = new Rule[variants.length];
        double total = 0;
        for (int i = 0; i < variants.length; i++) {
            String place = path + "[" + (first + i) + "]";
            if (!(sources.get(first + i) instanceof List<?> share) || share.isEmpty() || share.size() > 2) {
                return reject(place, sources.get(first + i), "a variant and its weight, such as [\"on\", 10]");
            }
            Object weight = share.size() == 2 ? share.get(1) : (Object) 1;
            double known = weight instanceof Number number ? number.doubleValue() : weight instanceof Map ? 1 : -1;
            if (known < 0 || known % 1 != 0) {
                return reject(place + "[1]", weight, "a whole number from 0; for 0.5 % use the weights 5 and 995");
            }
            total += known;
            variants[i] = rule(place + "[0]", share.get(0), returned);
            weights[i] = rule(place + "[1]", weight, false);
        }
        return total < 1 || total > Integer.MAX_VALUE
                ? reject(path, (long) total, "a sum of weights from 1 to " + Integer.MAX_VALUE)
                : new Fractional(key, variants, weights);
    }

    private Rule reject(String path, @Nullable Object found, String expected) {
        if (problems.size() - problemsBefore < MAX_PROBLEMS_OF_RULE) {
            problems.add(FlagProblem.found(path, found, expected));
        }
        return NULL;
    }
}
