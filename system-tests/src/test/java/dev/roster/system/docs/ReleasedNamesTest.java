package dev.roster.system.docs;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The names that the manual of the last release shows still exist. {@code -Droster.released.record=true} first adds those of
 * today's manual to the list.
 */
class ReleasedNamesTest {

    /** A line is {@code KIND GROUP: NAME NAME ...}. */
    private static final Path LIST = Path.of("src/test/resources/dev/roster/system/docs/released-names.txt");

    @Test
    void allStillExist() throws IOException {
        Set<String> released = read();
        if (Boolean.getBoolean("roster.released.record")) {
            released.addAll(ProductNames.inTheManual());
            write(released);
        }
        Set<String> missing = new TreeSet<>(released);
        missing.removeAll(ProductNames.all());

        assertThat(released).isNotEmpty();
        assertThat(missing)
                .as("names that users of the last release may rely on. Restore them, or give the upgrade step"
                        + " in CHANGELOG.md and remove them from %s", LIST)
                .isEmpty();
    }

    private static Set<String> read() throws IOException {
        Set<String> names = new TreeSet<>();
        for (String line : Files.readAllLines(LIST)) {
            String[] parts = line.split(": ", 2);
            Stream.of(parts[1].split(" ", -1)).forEach(name -> names.add(parts[0] + ": " + name));
        }
        return names;
    }

    private static void write(Set<String> names) throws IOException {
        Map<String, String> groups = names.stream().map(name -> name.split(": ", 2))
                .collect(groupingBy(parts -> parts[0], TreeMap::new, mapping(parts -> parts[1], joining(" "))));
        Files.write(LIST, groups.entrySet().stream().map(group -> group.getKey() + ": " + group.getValue()).toList());
    }
}
