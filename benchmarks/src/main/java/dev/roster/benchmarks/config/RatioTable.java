package dev.roster.benchmarks.config;

import dev.roster.benchmarks.measure.Latencies;
import dev.roster.benchmarks.measure.ProcessorUse;
import dev.roster.benchmarks.measure.WaitingClients;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** Measures Spring Cloud Config server and a server of ours in turn, several times each, and prints the medians with their ratio. */
final class RatioTable {

    private final PrintStream out;
    private final long nanos;
    private final int rounds;
    private final int applications;

    RatioTable(PrintStream out, long seconds, int rounds, int applications) {
        this.out = out;
        this.nanos = TimeUnit.SECONDS.toNanos(seconds);
        this.rounds = rounds;
        this.applications = applications;
    }

    /** One measurement. */
    private record Measured(Latencies latencies, double processorMicros) {}

    /** A server that is asked for one thing. */
    record Asked(ProcessHandle server, IntFunction<CompletableFuture<?>> call) {}

    void printHeading() {
        out.printf(Locale.ROOT, "%,d applications, median of %d × %d s%n%n", applications, rounds,
                TimeUnit.NANOSECONDS.toSeconds(nanos));
        out.println(
                "| Operation | Clients | Config server /s | Roster /s | Ratio | Config server p99 | Roster p99 |"
                        + " Config server processor | Roster processor | Ratio |");
        out.println("| --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: |");
    }

    /**
     * Prints a row for each number of clients.
     *
     * @param all the rival and ours, or ours alone
     */
    void compare(String operation, List<Asked> all, int... numbersOfClients) throws InterruptedException {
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
        Latencies latencies = WaitingClients.measure(clients, applications, nanos, asked.call());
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
