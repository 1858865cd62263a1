package dev.roster.benchmarks.company;

import dev.roster.benchmarks.company.Shape.Axis;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/**
 * A line of {@code operations.txt}, whose head explains the notation.
 *
 * @param axes the first letters of the axes with which its work grows
 */
record Operation(String name, String axes, List<String> steps) {
    /** The measure of all others. */
    static final String ITEM_PAGE = "page: item";

    static List<Operation> all() throws IOException {
        try (InputStream in = Objects.requireNonNull(Operation.class.getResourceAsStream("operations.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#")).map(line -> line.split(" *\\| *", 3))
                    .map(cells -> new Operation(cells[0], cells[1], List.of(cells[2].split(" ; ", -1)))).toList();
        }
    }

    boolean isSetup() {
        return name.startsWith("setup");
    }

    boolean growsWith(Axis axis) {
        return axes.indexOf(axis.letter()) >= 0;
    }
}
