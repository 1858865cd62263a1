package dev.roster.console.layout;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads namespaces as environments, from the usual words in their names: shop-dev, shop-staging, shop-prod. */
public final class Environments {
    /** Usual words for the stages that a change goes through, the last stage first. */
    private static final List<Set<String>> STAGES = List.of(Set.of("production", "prod", "prd", "live"),
            Set.of("staging", "stage", "stg", "preprod", "pre", "uat"), Set.of("qa"), Set.of("test", "testing"),
            Set.of("development", "dev"));

    private Environments() {}

    /** The other namespaces, the likeliest first: those named alike but for the stage, then by how near the stage is. */
    public static List<String> nearest(String namespace, List<String> all) {
        return all.stream().filter(other -> !other.equals(namespace))
                .sorted(Comparator.comparing((String other) -> !withoutStage(other).equals(withoutStage(namespace)))
                        .thenComparingInt(other -> Math.abs(stage(other) - stage(namespace)))
                        .thenComparingInt(Environments::stage))
                .toList();
    }

    /** The namespaces in the order that a change goes through them; those without a known stage come first. */
    public static List<String> inOrder(Collection<String> namespaces) {
        return namespaces.stream()
                .sorted(Comparator.comparingInt(Environments::stage).reversed().thenComparing(name -> name)).toList();
    }

    /** A namespace and those named alike but for the stage, {@linkplain #inOrder in order}. */
    public static List<String> family(String namespace, List<String> all) {
        return inOrder(Stream.concat(Stream.of(namespace), all.stream()).distinct()
                .filter(other -> withoutStage(other).equals(withoutStage(namespace))).toList());
    }

    public static boolean isProduction(String namespace) {
        return stage(namespace) == 0;
    }

    public static boolean isStage(String word) {
        return stage(word) < STAGES.size();
    }

    private static int stage(String name) {
        return IntStream.range(0, STAGES.size()).filter(stage -> words(name).anyMatch(STAGES.get(stage)::contains))
                .findFirst().orElse(STAGES.size());
    }

    private static List<String> withoutStage(String name) {
        return words(name).filter(word -> !isStage(word)).toList();
    }

    private static Stream<String> words(String name) {
        return Stream.of(name.replaceAll("\\b(pre|non)-prod(uction)?\\b", "preprod").split("-", -1));
    }
}
