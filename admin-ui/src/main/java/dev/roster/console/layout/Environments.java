package dev.roster.console.layout;

import dev.roster.api.environment.Environment;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The environments that a user sees, in the order that a change goes through them. */
public final class Environments {

    /** No record says that shop-dev and shop-prod are one product, or that orders-dev is a profile. These words do. */
    private static final Set<String> STAGES = Set.of("production", "prod", "prd", "live", "staging", "stage", "stg",
            "preprod", "pre", "non", "uat", "qa", "test", "testing", "development", "dev");

    private final Map<String, Environment> byName = new LinkedHashMap<>();

    /** Takes the records as the server lists them. */
    Environments(List<Environment> records) {
        records.forEach(one -> byName.put(one.name(), one));
    }

    public List<String> names() {
        return List.copyOf(byName.keySet());
    }

    public Optional<Environment> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    public boolean isProduction(String name) {
        return find(name).filter(Environment::production).isPresent();
    }

    boolean expires(String name) {
        return find(name).map(Environment::expiresAt).isPresent();
    }

    private int order(String name) {
        return find(name).map(Environment::order).orElse(0);
    }

    public List<String> inOrder(Collection<String> names) {
        return names.stream().sorted(Comparator.comparingInt(this::order).thenComparing(name -> name)).toList();
    }

    /** The others, the likeliest to compare with first: lasting ones, of the same product, near in order, and later. */
    public List<String> nearest(String name) {
        List<String> product = product(name);
        return byName.keySet().stream().filter(other -> !other.equals(name))
                .sorted(Comparator.comparing(this::expires).thenComparing(other -> !product(other).equals(product))
                        .thenComparingInt(other -> Math.abs(order(other) - order(name)))
                        .thenComparingInt(other -> -order(other)))
                .toList();
    }

    /** An environment and the lasting ones of the same product, in order. */
    public List<String> family(String name) {
        List<String> product = product(name);
        return inOrder(Stream.concat(Stream.of(name), byName.keySet().stream()
                .filter(other -> !other.equals(name) && !expires(other) && product(other).equals(product))).toList());
    }

    public static boolean isStage(String word) {
        return STAGES.contains(word);
    }

    /** The words of a name without its stage. A name such as {@code blue} is a stage as a whole once it has an order. */
    private List<String> product(String name) {
        List<String> words = List.of(name.split("-", -1));
        return order(name) != 0 && words.stream().noneMatch(Environments::isStage)
                ? List.of()
                : words.stream().filter(word -> !isStage(word)).toList();
    }
}
