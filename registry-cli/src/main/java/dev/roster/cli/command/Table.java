package dev.roster.cli.command;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Aligned columns. A cell stays in its line, so that no value can pass for a row. */
public final class Table {
    /** A longer cell does not widen its column. */
    private static final int MAX_WIDTH = 60;

    private final List<List<String>> rows = new ArrayList<>();

    public Table(String... headings) {
        rows.add(List.of(headings));
    }

    public void add(@Nullable Object... cells) {
        rows.add(Arrays.stream(cells).map(Table::cell).toList());
    }

    /** Returns a value as one line. */
    public static String cell(@Nullable Object value) {
        if (value instanceof Enum<?> choice) {
            return choice.name().toLowerCase(Locale.ROOT);
        }
        if (value instanceof Instant time) {
            return time.truncatedTo(ChronoUnit.SECONDS).toString();
        }
        String text = Objects.toString(value, "");
        return text.isEmpty() ? "-" : text.replace("\r", "\\r").replace("\n", "\\n").replace("\t", "\\t");
    }

    @Override
    public String toString() {
        int[] widths = new int[rows.get(0).size()];
        rows.forEach(row -> Arrays.setAll(widths, i -> Math.max(widths[i], Math.min(MAX_WIDTH, row.get(i).length()))));
        return rows.stream().map(row -> IntStream.range(0, widths.length)
                .mapToObj(i -> row.get(i) + " ".repeat(Math.max(0, widths[i] - row.get(i).length())))
                .collect(Collectors.joining("  ")).stripTrailing()).collect(Collectors.joining("\n"));
    }
}
