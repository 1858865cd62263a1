package dev.roster.benchmarks.company;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * The size of a company.
 *
 * @param shared items that are no application's own; every application imports {@code application} and one other
 * @param secrets in each item
 * @param format of the items: {@code yaml} or {@code properties}
 * @param seed decides the values, the size of each item, and which services call each other
 */
record Shape(Map<Axis, Integer> sizes, int shared, int secrets, String format, long seed) {
    static final String PRODUCTION = "production";
    private static final List<String> ENVIRONMENTS = List.of(PRODUCTION, "staging", "dev");
    private static final List<String> NAMES = List.of("orders", "billing", "catalog", "checkout", "delivery", "search");
    private static final int TEAM_SIZE = 5;

    /** A way in which a company grows. Change sets grow with the users, flags with the properties, keys with the applications. */
    enum Axis {
        APPLICATIONS(60), INSTANCES(3), PROPERTIES(150), VERSIONS(30), ENVIRONMENTS(3), USERS(30);

        private final int usual;

        Axis(int usual) {
            this.usual = usual;
        }

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }

        char letter() {
            return label().charAt(0);
        }
    }

    static Shape of(Map<String, String> options) {
        Map<Axis, Integer> sizes = new EnumMap<>(Axis.class);
        for (Axis axis : Axis.values()) {
            sizes.put(axis, Integer.valueOf(options.getOrDefault(axis.label(), "" + axis.usual)));
        }
        Shape shape = new Shape(sizes, Integer.parseInt(options.getOrDefault("shared", "5")),
                Integer.parseInt(options.getOrDefault("secrets", "1")), options.getOrDefault("format", "yaml"),
                Long.parseLong(options.getOrDefault("seed", "1")));
        if (shape.size(Axis.APPLICATIONS) < 15 || shape.size(Axis.PROPERTIES) < 40 || shape.size(Axis.VERSIONS) < 3
                || shape.size(Axis.ENVIRONMENTS) < 2 || shape.teams() < 2 || shape.shared < 2 || shape.secrets < 1) {
            throw new IllegalArgumentException("expected at least 15 applications, 40 properties, 3 versions, "
                    + "2 environments, 10 users, 2 shared items and 1 secret");
        }
        return shape;
    }

    Shape times(int factor, Axis... axes) {
        Map<Axis, Integer> changed = new EnumMap<>(sizes);
        for (Axis axis : axes) {
            changed.put(axis, factor * size(axis));
        }
        return new Shape(changed, shared, secrets, format, seed);
    }

    int size(Axis axis) {
        return Objects.requireNonNull(sizes.get(axis));
    }

    int teams() {
        return size(Axis.USERS) / TEAM_SIZE;
    }

    List<String> environments() {
        return IntStream.range(0, size(Axis.ENVIRONMENTS))
                .mapToObj(i -> i < ENVIRONMENTS.size() ? ENVIRONMENTS.get(i) : "test" + i).toList();
    }

    List<String> applications() {
        return IntStream.range(0, size(Axis.APPLICATIONS)).mapToObj(Shape::application).toList();
    }

    /** The table of operations uses the first names. No name begins with another, so a grant's pattern covers only one. */
    static String application(int number) {
        return number < NAMES.size() ? NAMES.get(number) : "app%04d".formatted(number);
    }

    List<String> sharedItems() {
        return IntStream.range(0, shared).mapToObj(i -> i == 0 ? "application" : "common" + i).toList();
    }

    List<String> importsOf(int application) {
        return List.of("application", sharedItems().get(1 + application % (shared - 1)), application(application));
    }
}
