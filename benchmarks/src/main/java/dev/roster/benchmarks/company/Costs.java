package dev.roster.benchmarks.company;

import dev.roster.benchmarks.company.Shape.Axis;
import dev.roster.benchmarks.measure.JvmMeter.Use;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What the operations cost on one server at one size. */
record Costs(Map<String, Use> uses, Map<String, String> failures, double liveMegabytes) {
    private static final int MAX_PAGES = 3;
    private static final int MAX_GROWTH = 12;
    private static final int MAX_UNRELATED_GROWTH = 2;

    double millis(String operation) {
        return uses.getOrDefault(operation, Use.NONE).millis();
    }

    /** Returns whether an operation also runs on the axes that should not affect it. */
    boolean isControl(Operation operation) {
        return operation.axes().contains("*") || (operation.name().startsWith("API")
                && millis(operation.name()) <= millis(Operation.ITEM_PAGE) / 4);
    }

    /**
     * Prints these costs at the usual size with their growth, and marks what misses a bound.
     *
     * @param page the time of an item's page, in ms
     */
    void print(List<Operation> operations, Map<Axis, Costs> large, double page) {
        StringBuilder table = new StringBuilder(
                "| Operation | CPU time, ms | Allocated, MB | Ratio to an item's page |");
        large.keySet().forEach(axis -> table.append(" 10 × ").append(axis.label()).append(" |"));
        table.append("\n| --- |").append(" ---: |".repeat(3 + large.size())).append('\n');
        for (Operation operation : operations) {
            Use usual = uses.get(operation.name());
            table.append("| ").append(operation.name()).append(" | ");
            if (usual == null) {
                table.append("lacking or failed | | |").append(" |".repeat(large.size())).append('\n');
                continue;
            }
            table.append(number(usual.millis())).append(" | ").append(number(usual.megabytes())).append(" | ")
                    .append(ratio(usual.millis() / page, MAX_PAGES)).append(" |");
            large.forEach((axis, costs) -> {
                Use use = costs.uses.get(operation.name());
                int bound = operation.growsWith(axis) ? MAX_GROWTH : MAX_UNRELATED_GROWTH;
                table.append(use != null
                        ? " " + ratio(use.millis() / usual.millis(), bound) + " / "
                                + ratio(use.megabytes() / usual.megabytes(), bound)
                        : costs.failures.containsKey(operation.name()) ? " failed" : "").append(" |");
            });
            table.append('\n');
        }
        table.append("| live heap | | ").append(number(liveMegabytes)).append(" | |");
        large.values().forEach(costs -> table.append(' ').append(ratio(costs.liveMegabytes / liveMegabytes, MAX_GROWTH))
                .append(" |"));
        System.out.println(table + "\n\nGrowth is that of CPU time / of allocation. Bold figures miss their bound.\n");
    }

    private static String ratio(double value, int bound) {
        return value > bound ? "**" + number(value) + "**" : number(value);
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value < 0.1 ? "%.2f" : value < 20 ? "%.1f" : "%,.0f", value);
    }
}
