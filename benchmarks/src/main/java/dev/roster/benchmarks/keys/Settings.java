package dev.roster.benchmarks.keys;

import dev.roster.test.RosterProcessBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The arguments that {@link ThroughGrpc} describes. */
final class Settings {
    private static final List<String> DELETIONS = List.of("delete", "revoke");

    private final Map<String, String> values = new TreeMap<>(
            Map.of("members", "1,3", "operations", "put,get,range,watch",
                    "connections", "1,16,64,256", "seconds", "3", "warm-up", "12", "recordings", ""));
    private final Map<String, String> properties = new TreeMap<>();
    private final List<String> jvmOptions = new ArrayList<>();

    Settings(String[] args) {
        for (String argument : args) {
            String[] pair = argument.split("=", 2);
            if (pair.length == 2 && argument.startsWith("--")) {
                properties.put(pair[0].substring(2), pair[1]);
            } else if (argument.startsWith("-")) {
                jvmOptions.add(argument);
            } else if (pair.length != 2 || values.replace(pair[0], pair[1]) == null) {
                throw new IllegalArgumentException(
                        argument + ": expected --property=value, an option of the JVM, or one of " + values);
            }
        }
    }

    List<Integer> members() {
        return list("members").map(Integer::valueOf).toList();
    }

    List<Operation> operations() {
        return list("operations").filter(name -> !DELETIONS.contains(name))
                .map(name -> Operation.valueOf(name.toUpperCase(Locale.ROOT))).toList();
    }

    List<String> deletions() {
        return list("operations").filter(DELETIONS::contains).toList();
    }

    List<Integer> connections() {
        return list("connections").map(Integer::valueOf).toList();
    }

    Duration measured() {
        return Duration.parse("PT" + value("seconds") + "S");
    }

    /** Several members compile the same code on the same processors, and so take longer. */
    Duration warmUp(int members) {
        return Duration.parse("PT" + value("warm-up") + "S").multipliedBy(members + 1L).dividedBy(2);
    }

    Optional<Path> recordings() {
        return Optional.of(value("recordings")).filter(name -> !name.isEmpty()).map(Path::of).map(Path::toAbsolutePath);
    }

    void applyTo(RosterProcessBuilder member) {
        properties.forEach(member::property);
        jvmOptions.forEach(member::jvmOptions);
    }

    private Stream<String> list(String name) {
        return Stream.of(value(name).split(",", -1));
    }

    private String value(String name) {
        return Objects.requireNonNull(values.get(name), name);
    }
}
