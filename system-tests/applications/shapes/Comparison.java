package shapes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.springframework.core.NestedExceptionUtils;
import shapes.Documents.Document;
import shapes.Documents.Step;
import shapes.Findings.Kind;

/** Takes the running application through the steps, and compares it with a restart after each. */
final class Comparison {

    private final Findings findings = new Findings();
    private final List<Shape<?>> shapes;
    private final List<Shape.Value> values;
    private final Restart restart;
    private final Running running;
    /** A difference that lasts for several steps counts once. */
    private final Map<Integer, String> lasting = new HashMap<>();
    /** The properties of live shapes that were reported as not in effect. That is no fault, but worth a look. */
    private final Map<String, String> doubted = new TreeMap<>();

    Comparison(List<Shape<?>> shapes, List<Class<?>> beans, Running running) {
        this.shapes = shapes;
        this.values = shapes.stream().flatMap(shape -> shape.values.stream()).toList();
        this.restart = new Restart(beans, values);
        this.running = running;
    }

    /** @param beans those of the running application */
    Findings run(List<Class<?>> beans, int steps, long seed) {
        Documents documents = new Documents(seed, shapes);
        Document first = documents.first(document -> restart.with(document).failure());
        running.start(beans, first);
        List<Supplier<String>> live = values.stream().map(value -> value.reader().apply(running.context)).toList();
        List<String> expected = restart.with(first).values();
        List<String> before = read(live);
        compare(new Step(0, "start", false, first, Map.of()), expected, before);
        List<Integer> concurrent = IntStream.range(0, values.size()).filter(i -> values.get(i).concurrent()).boxed().toList();
        Readers readers = new Readers(live, concurrent);
        int invalid = 0;
        int local = 0;
        long restarting = 0;
        long began = System.nanoTime();
        for (int i = 0; i < steps; i++) {
            Step step = documents.next();
            Set<Readers.Sighting> seen = readers.watch(before, concurrent.stream()
                    .filter(index -> values.get(index).shape().keys.isEmpty() || !editsOf(step, values.get(index).shape()).isEmpty())
                    .toList());
            RuntimeException rejection = readers.during(() -> running.apply(step));
            List<String> after = read(live);
            restarting -= System.nanoTime();
            Restart.Result restarted = restart.with(step.document());
            restarting += System.nanoTime();
            documents.record(step, restarted.started());
            invalid += restarted.started() ? 0 : 1;
            local += step.local() ? 1 : 0;

            if (restarted.started() && rejection != null) {
                findings.add(Kind.VALID_REJECTED, blame(step, rejection), step + ": " + cause(rejection));
            } else if (!restarted.started() && rejection == null) {
                findings.add(Kind.INVALID_ACCEPTED, blame(step, restarted.failure()), step + ": " + cause(restarted.failure()));
            } else {
                expected = restarted.started() ? restarted.values() : expected;
                compare(step, expected, after);
            }
            for (Readers.Sighting sighting : seen) {
                int index = sighting.index();
                if (!sighting.value().equals(after.get(index))) {
                    add(Kind.IN_BETWEEN, step, values.get(index), values.get(index).shape().keys.isEmpty()
                            ? "had " + added(before.get(index), sighting.value())
                            : "was " + sighting.value() + " between " + before.get(index) + " and " + after.get(index));
                }
            }
            before = after;
        }
        System.out.printf("seed %d: %d steps (%d invalid, %d in the file), %d shapes, %d values, %d concurrent reads, %d s (%d s for restarts)%n",
                seed, steps, invalid, local, shapes.size(), values.size(), readers.reads.sum(),
                (System.nanoTime() - began) / 1_000_000_000, restarting / 1_000_000_000);
        doubted.forEach((property, state) -> System.out.println("note: " + property + " was reported as " + state));
        return findings;
    }

    private void compare(Step step, List<String> expected, List<String> actual) {
        Map<String, String> reported = running.notInEffect();
        shapes.stream().filter(Shape::isLive).forEach(shape -> reported.forEach((property, state) -> {
            if (isUnder(property, shape.name)) {
                doubted.putIfAbsent(property, state);
            }
        }));
        for (int i = 0; i < values.size(); i++) {
            Shape.Value value = values.get(i);
            if (actual.get(i).equals(expected.get(i))) {
                lasting.remove(i);
                continue;
            }
            boolean mustBeLive = value.keptFrom().isEmpty();
            boolean isReported = (mustBeLive ? List.of(value.shape().name) : value.keptFrom()).stream()
                    .anyMatch(source -> reported.keySet().stream().anyMatch(property -> isUnder(property, source)));
            Kind kind = !isReported ? Kind.IN_EFFECT : mustBeLive ? Kind.NOT_LIVE : Kind.EXCUSED;
            String difference = value.shape().keys.isEmpty()
                    ? "has " + added(expected.get(i), actual.get(i)) + ", a restart gives " + added(actual.get(i), expected.get(i))
                    : "is " + actual.get(i) + ", a restart gives " + expected.get(i);
            if (!(kind + difference).equals(lasting.put(i, kind + difference))) {
                add(kind, step, value, difference);
            }
        }
    }

    private void add(Kind kind, Step step, Shape.Value value, String what) {
        Step ofShape = new Step(step.number(), step.kind(), step.local(), step.document(), editsOf(step, value.shape()));
        findings.add(kind, value.shape().name, ofShape + ": " + value.name() + " " + what);
    }

    /** Returns the lines that only the second text has. */
    private static List<String> added(String known, String text) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        lines.removeAll(known.lines().toList());
        return lines;
    }

    private static Map<String, String> editsOf(Step step, Shape<?> shape) {
        Map<String, String> edits = new TreeMap<>(step.edits());
        edits.keySet().removeIf(property -> !isUnder(property, shape.name));
        return edits;
    }

    /** Returns the edited shapes that a failure names. */
    private String blame(Step step, RuntimeException failure) {
        StringBuilder messages = new StringBuilder();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            messages.append(cause.getMessage());
        }
        String named = shapes.stream().filter(shape -> !editsOf(step, shape).isEmpty()).map(shape -> shape.name)
                .filter(name -> messages.indexOf(name) >= 0).collect(Collectors.joining(" or "));
        return named.isEmpty() ? "unnamed" : named;
    }

    private static String cause(RuntimeException failure) {
        return NestedExceptionUtils.getMostSpecificCause(failure).toString().replace('\n', ' ');
    }

    private static boolean isUnder(String property, String prefix) {
        return property.equals(prefix) || property.startsWith(prefix + ".") || property.startsWith(prefix + "[");
    }

    private static List<String> read(List<Supplier<String>> values) {
        return values.stream().map(Supplier::get).toList();
    }
}
