package shapes;

import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;

/** Counts what a run finds, by kind and shape, and keeps the first case of each. */
final class Findings {

    enum Kind {
        IN_EFFECT("differences called in effect"),
        NOT_LIVE("reported differences in values that must be live"),
        IN_BETWEEN("values in between"),
        VALID_REJECTED("valid versions rejected"),
        INVALID_ACCEPTED("invalid versions accepted"),
        EXCUSED("differences reported as needs restart or unknown");

        private final String label;

        Kind(String label) {
            this.label = label;
        }
    }

    private record Cases(int count, String first) {}

    private final Map<Kind, Map<String, Cases>> cases = new EnumMap<>(Kind.class);

    void add(Kind kind, String shape, String description) {
        of(kind).merge(shape, new Cases(1, description), (known, added) -> new Cases(known.count() + 1, known.first()));
    }

    boolean hasFaults() {
        return cases.entrySet().stream().anyMatch(entry -> entry.getKey() != Kind.EXCUSED && !entry.getValue().isEmpty());
    }

    void print() {
        for (Kind kind : Kind.values()) {
            System.out.printf("%s: %d, in %d shapes%n", kind.label, of(kind).values().stream().mapToInt(Cases::count).sum(),
                    of(kind).size());
            of(kind).forEach((shape, found) -> System.out.printf("  %5d %s, first at %s%n", found.count(), shape, found.first()));
        }
    }

    private Map<String, Cases> of(Kind kind) {
        return cases.computeIfAbsent(kind, absent -> new TreeMap<>());
    }
}
