package dev.roster.benchmarks.server;

import dev.roster.benchmarks.etcd.EtcdGroup;
import dev.roster.benchmarks.measure.HttpCalls;
import dev.roster.benchmarks.measure.Ports;
import dev.roster.benchmarks.measure.ResidentMemory;
import dev.roster.benchmarks.measure.WorkDirectory;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.CompletionException;

/**
 * How long after the command an empty server is ready, and how much memory it has when it has been idle for ten seconds. It is the
 * distribution with security on, without and with its AOT cache. The time is the median of several starts.
 *
 * <p>Arguments: starts (3), directory (a temporary one).
 */
public final class IdleServer {
    private static final Duration IDLE = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final Path directory;
    private final int starts;

    private IdleServer(Path directory, int starts) {
        this.directory = directory;
        this.starts = starts;
    }

    private record Figures(double seconds, double megabytes) {}

    /** Runs the benchmark and prints a table. */
    public static void main(String[] args) throws Exception {
        try (WorkDirectory work = WorkDirectory.of(args, 1, "idle-server")) {
            print(System.out, args.length > 0 ? Integer.parseInt(args[0]) : 3, work.path());
        }
        System.exit(0);
    }

    static void print(PrintStream out, int starts, Path directory) throws IOException, InterruptedException {
        IdleServer benchmark = new IdleServer(directory, starts);
        Figures etcd = benchmark.ofEtcd();
        // The first start waits for the distribution to be assembled.
        try (RosterProcess first = RosterProcess.builder().build()) {
            first.start();
        }
        // A class sharing option of one's own replaces the cache.
        Figures plain = benchmark.ofRoster("-Xshare:auto");
        Figures cached = benchmark.ofRoster();

        out.println("| Server | Ready after | to etcd | Resident memory | to etcd |");
        out.println("| --- | ---: | ---: | ---: | ---: |");
        print(out, "etcd", etcd, etcd);
        print(out, "Roster", plain, etcd);
        print(out, "Roster with the cache of classes", cached, etcd);
    }

    private static void print(PrintStream out, String name, Figures figures, Figures etcd) {
        out.printf(Locale.ROOT, "| %s | %.1f s | %.1f | %.0f MB | %.1f |%n", name, figures.seconds,
                figures.seconds / etcd.seconds, figures.megabytes, figures.megabytes / etcd.megabytes);
    }

    private Figures ofEtcd() throws IOException, InterruptedException {
        double[] seconds = new double[starts];
        double megabytes = 0;
        for (int i = 0; i < starts; i++) {
            long began = System.nanoTime();
            try (EtcdGroup group = EtcdGroup.start(Files.createTempDirectory(directory, "etcd"), 1)) {
                seconds[i] = awaitReady(group.clientPorts().getFirst(), "/health", began);
                megabytes = i == 0 ? idleMemory(group.process()) : megabytes;
            }
        }
        return new Figures(median(seconds), megabytes);
    }

    private Figures ofRoster(String... options) throws IOException, InterruptedException {
        double[] seconds = new double[starts];
        double megabytes = 0;
        for (int i = 0; i < starts; i++) {
            try (RosterProcess server = RosterProcess.builder().untunedJvm().jvmOptions(options)
                    .dataDirectory(Files.createTempDirectory(directory, "roster")).build()) {
                long began = System.nanoTime();
                seconds[i] = awaitReady(server.start().address().getPort(), "/actuator/health/readiness", began);
                megabytes = i == 0 ? idleMemory(ProcessHandle.of(server.pid()).orElseThrow()) : megabytes;
            }
        }
        return new Figures(median(seconds), megabytes);
    }

    private static double awaitReady(int port, String path, long began) throws InterruptedException {
        Ports.awaitListener(port);
        try (HttpCalls http = new HttpCalls(URI.create("http://127.0.0.1:" + port))) {
            while (true) {
                try {
                    http.send(http.request(path)).join();
                    return (System.nanoTime() - began) / 1e9;
                } catch (CompletionException e) {
                    if (System.nanoTime() - began > LIMIT.toNanos()) {
                        throw new IllegalStateException("the server on port " + port + " does not get ready", e);
                    }
                    Thread.sleep(POLL);
                }
            }
        }
    }

    private static double idleMemory(ProcessHandle server) throws IOException, InterruptedException {
        Thread.sleep(IDLE);
        return ResidentMemory.megabytes(server);
    }

    private static double median(double[] values) {
        return Arrays.stream(values).sorted().skip(values.length / 2).findFirst().orElseThrow();
    }
}
