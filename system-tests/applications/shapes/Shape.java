package shapes;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ObjectUtils;

/** One way to write a bean: the properties that it takes, and the values that its callers can observe. */
final class Shape<T> {

    /** A property and the YAML values to try. Whether a document is valid is decided by a start, not by these lists. */
    record Key(String name, List<String> usual, List<String> faulty) {}

    /**
     * @param keptFrom the properties whose state may excuse a difference; empty if the value must follow a refresh
     * @param concurrent whether it is also read during a refresh
     */
    record Value(Shape<?> shape, String name, List<String> keptFrom, boolean concurrent,
            Function<ApplicationContext, Supplier<String>> reader) {}

    final String name;
    final List<Key> keys = new ArrayList<>();
    final List<Value> values = new ArrayList<>();
    private final Function<ApplicationContext, T> bean;

    /** Its properties begin with its name. */
    Shape(String name, Function<ApplicationContext, T> bean) {
        this.name = name;
        this.bean = bean;
    }

    static <T> Shape<T> of(String name, Class<T> type) {
        return new Shape<>(name, context -> context.getBean(type));
    }

    Shape<T> key(String property, String... usual) {
        keys.add(new Key(name + "." + property, List.of(usual), new ArrayList<>()));
        return this;
    }

    /** Adds faulty values to the last key. */
    Shape<T> faulty(String... faulty) {
        keys.get(keys.size() - 1).faulty().addAll(List.of(faulty));
        return this;
    }

    /** A value that must follow a refresh. It is read in one call, since two properties need not change together. */
    Shape<T> live(String value, Function<T, ?> read) {
        return add(value, List.of(), true, read);
    }

    /** A value that must follow a refresh, and that is made of several reads. */
    Shape<T> liveAtRest(String value, Function<T, ?> read) {
        return add(value, List.of(), false, read);
    }

    /** A value that may stay behind, if one of these properties is reported as needing a restart or as unknown. */
    Shape<T> kept(String value, Function<T, ?> read, String... properties) {
        return add(value, Arrays.stream(properties).map(property -> name + "." + property).toList(), true, read);
    }

    boolean isLive() {
        return values.stream().allMatch(value -> value.keptFrom().isEmpty());
    }

    private Shape<T> add(String value, List<String> keptFrom, boolean concurrent, Function<T, ?> read) {
        values.add(new Value(this, value, keptFrom, concurrent, context -> {
            // Once, as a caller has it injected once.
            T injected = bean.apply(context);
            return () -> {
                try {
                    return text(read.apply(injected));
                } catch (RuntimeException e) {
                    return "threw " + e.getClass().getSimpleName();
                }
            };
        }));
        return this;
    }

    /** Iterates as a caller would. The order of sets and maps is ignored. */
    private static String text(Object value) {
        List<String> elements = new ArrayList<>();
        if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                elements.add(entry.getKey() + "=" + text(entry.getValue()));
            }
        } else if (value instanceof Collection<?> collection) {
            for (Object element : collection) {
                elements.add(text(element));
            }
        } else {
            return ObjectUtils.isArray(value) ? text(Arrays.asList(ObjectUtils.toObjectArray(value))) : "" + value;
        }
        if (value instanceof Map || value instanceof Set) {
            elements.sort(null);
        }
        return elements.toString();
    }
}
