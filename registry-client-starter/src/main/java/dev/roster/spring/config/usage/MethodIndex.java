package dev.roster.spring.config.usage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** The application's methods by something in their code, such as the fields that they read. */
final class MethodIndex<K> {
    private final Map<K, List<MethodCode>> methods = new HashMap<>();

    /**
     * @param parts returns the parts of a method's code
     * @param keys passes on the keys of a part
     */
    <P> MethodIndex(CallGraph graph, Function<MethodCode, Set<P>> parts, BiConsumer<P, Consumer<K>> keys) {
        graph.methods().forEach(method -> {
            for (P part : parts.apply(method)) {
                keys.accept(part, key -> add(key, method));
            }
        });
    }

    private void add(K key, MethodCode method) {
        List<MethodCode> found = methods.computeIfAbsent(key, absent -> new ArrayList<>());
        if (found.isEmpty() || !found.get(found.size() - 1).equals(method)) {
            found.add(method);
        }
    }

    Set<K> keys() {
        return methods.keySet();
    }

    List<MethodCode> with(K key) {
        return methods.getOrDefault(key, List.of());
    }

    /** Returns each method once, in the order of the graph. */
    List<MethodCode> withAny(Collection<K> keys) {
        return keys.stream().flatMap(key -> with(key).stream()).distinct()
                .sorted(Comparator.comparingInt(method -> method.position)).toList();
    }
}
