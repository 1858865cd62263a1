package dev.roster.system.incident;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** An entry of a catalogue, in the language that the README beside it describes. */
record Incident(String name, double rate, List<String> steps, List<String> expected) {
    static final Path FOLDER = Path.of("src/test/resources/dev/roster/system/incident");

    static List<Incident> read(String catalogue) throws IOException {
        return Stream.of(Files.readString(FOLDER.resolve(catalogue)).split("(?m)^incident ")).skip(1).map(text -> {
            List<String> lines = text.lines().map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList();
            return new Incident(lines.getFirst(),
                    after("rate ", lines).map(Double::valueOf).findFirst().orElse(10.0),
                    lines.stream().skip(1).filter(line -> !line.matches("(rate|expect) .*")).toList(),
                    after("expect ", lines).toList());
        }).toList();
    }

    static List<Incident> all() throws IOException {
        return Stream.concat(read("catalogue.txt").stream(), read("unseen.txt").stream()).toList();
    }

    private static Stream<String> after(String word, List<String> lines) {
        return lines.stream().filter(line -> line.startsWith(word)).map(line -> line.substring(word.length()));
    }

    /** Returns how long its findings are watched. */
    Duration watched() {
        return Duration.ofSeconds(Math.round(Math.max(15, 15 / rate)));
    }

    boolean changesTheLeader() {
        return steps.stream().anyMatch(step -> step.endsWith("kill-leader"));
    }
}
