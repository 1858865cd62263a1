package dev.roster.benchmarks.registry;

import dev.roster.api.security.Role;
import dev.roster.benchmarks.measure.ProcessorUse;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Shows whether the live heap of one member levels off while {@linkplain Pods pods} come and go. The member has the chart's
 * memory and its default settings. The heap is measured after each tenth of the pods, and its class histogram is saved.
 */
final class PodChurn {
    private static final int CLIENTS = 32;
    private static final int SAMPLES = 10;
    private static final double MEBI = 1 << 20;
    /** What the chart's limit of 1 GiB leads to in the image. */
    private static final String[] CHART_MEMORY = {"-XX:MaxRAM=1g", "-XX:+UseSerialGC", "-XX:MaxRAMPercentage=60"};

    private PodChurn() {}

    /** Prints a table, and writes {@code heap-<pods>.txt} and {@code metrics-<pods>.txt} into a directory. */
    static void measure(int pods, Path data, Path results, PrintStream out) throws Exception {
        try (RosterProcess server = RosterProcess.builder().untunedJvm().jvmOptions(CHART_MEMORY).dataDirectory(data)
                .build().start().awaitReady()) {
            ProcessHandle process = ProcessHandle.of(server.pid()).orElseThrow();
            Pods.Server target = new Pods.Server(server.address().getPort(), server.issueToken(Role.ADMIN),
                    new Refusals());
            try (Pods first = new Pods(target)) {
                first.setUp();
            }
            Load<Pods> load = new Load<>(CLIENTS, _ -> new Pods(target));
            List<Double> heaps = new ArrayList<>();
            out.println("| Pods | Seconds | CPU time of a pod, µs | Live heap, MiB | Metric series |");
            out.println("| ---: | ---: | ---: | ---: | ---: |");
            long began = System.nanoTime();
            int step = pods / SAMPLES;
            for (int done = step; done <= pods; done += step) {
                ProcessorUse use = ProcessorUse.of(process);
                load.each(done - step, done, Pods::start);
                double micros = use.micros(step);
                List<String> series = series(target);
                List<String> histogram = ServerHeap.histogram(process);
                Files.write(results.resolve("heap-" + done + ".txt"), histogram);
                Files.write(results.resolve("metrics-" + done + ".txt"), series);
                heaps.add(ServerHeap.bytes(histogram) / MEBI);
                out.printf(Locale.ROOT, "| %,d | %,.0f | %,.0f | %.1f | %,d |%n", done,
                        (System.nanoTime() - began) / 1e9, micros, heaps.getLast(), series.size());
            }
            out.printf(Locale.ROOT, "%nSecond half: %s MiB. %,d requests were sent again %s%n",
                    heaps.subList(SAMPLES / 2 - 1, heaps.size()).stream().map(heap -> Long.toString(Math.round(heap)))
                            .collect(Collectors.joining(", ")),
                    target.refusals().count(), target.refusals().first());
        }
    }

    private static List<String> series(Pods.Server server) throws IOException {
        try (HttpConnection connection = new HttpConnection(server.port(), server.refusals())) {
            return connection.ask(HttpConnection.request("GET", "/actuator/prometheus",
                    server.authorization() + "Accept: */*\r\n", null)).lines().filter(line -> !line.startsWith("#"))
                    .toList();
        }
    }
}
