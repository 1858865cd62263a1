package dev.roster.benchmarks.measure;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** Measures a rival and a server of ours in turn, several times each, and prints the medians with their ratio. */
public final class RatioTable {

    private final PrintStream out;
    private final String rival;
    private final String itemsName;
    private final long nanos;
    private final int rounds;
    private final int items;

    /** Makes a table for a rival, who is asked about some items such as "applications". */
    public RatioTable(PrintStream out, String rival, String itemsName, long seconds, int rounds, int items) {
        this.out = out;
        this.rival = rival;
        this.itemsName = itemsName;
        this.nanos = TimeUnit.SECONDS.toNanos(seconds);
        this.rounds = rounds;
        this.items = items;
    }

    /** One measurement. */
    private record Measured(Latencies latencies, double processorMicros) {}

    /** A server that is asked for one thing. */
    public record Asked(ProcessHandle server, IntFunction<CompletableFuture<?>> call) {}

    public void printHeading() {
        out.printf(Locale.ROOT, "%,d %s, median of %d × %d s%n%n", items, itemsName, rounds,
                TimeUnit.NANOSECONDS.toSeconds(nanos));
        out.printf(
                "| Operation | Clients | %1$s /s | Roster /s | Ratio | %1$s p99 | Roster p99 |"
                        + " %1$s processor | Roster processor | Ratio |%n",
                rival);
        out.println("| --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: |");
    }

    /**
     * Prints a row for each number of clients.
     *
     * @param all the rival and ours, or ours alone
     */
    public void compare(String operation, List<Asked> all, int... numbersOfClients) throws InterruptedException {
        for (int clients : numbersOfClients) {
            List<List<Measured>> measured = all.stream().<List<Measured>>map(_ -> new ArrayList<>()).toList();
            for (int round = 0; round < rounds; round++) {
                for (int i = 0; i < all.size(); i++) {
                    measured.get(i).add(measure(all.get(i), clients));
                }
            }
            print(operation, clients, measured.stream().map(RatioTable::median).toList());
        }
    }

    private Measured measure(Asked asked, int clients) throws InterruptedException {
        ProcessorUse use = ProcessorUse.of(asked.server());
        Latencies latencies = WaitingClients.measure(clients, items, nanos, asked.call());
        return new Measured(latencies, use.seconds() * 1e6 / latencies.count());
    }

    private static Measured median(List<Measured> measured) {
        return measured.stream().sorted(Comparator.comparingDouble(one -> one.latencies().perSecond()))
                .skip(measured.size() / 2).findFirst().orElseThrow();
    }

    private void print(String operation, int clients, List<Measured> medians) {
        Measured our = medians.getLast();
        if (medians.size() == 1) {
            out.printf(Locale.ROOT, "| %s | %d | | %,.0f | | | %.2f ms | | %,.0f µs | |%n", operation, clients,
                    our.latencies().perSecond(), our.latencies().millis(0.99), our.processorMicros());
            return;
        }
        Measured their = medians.getFirst();
        out.printf(Locale.ROOT, "| %s | %d | %,.0f | %,.0f | %.2f | %.2f ms | %.2f ms | %,.0f µs | %,.0f µs | %.3f |%n",
                operation, clients, their.latencies().perSecond(), our.latencies().perSecond(),
                our.latencies().perSecond() / their.latencies().perSecond(), their.latencies().millis(0.99),
                our.latencies().millis(0.99), their.processorMicros(), our.processorMicros(),
                our.processorMicros() / their.processorMicros());
    }
}
