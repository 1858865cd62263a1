package dev.roster.benchmarks.config;

import dev.roster.benchmarks.measure.HttpCalls;
import dev.roster.benchmarks.measure.Ports;
import dev.roster.benchmarks.measure.RatioTable;
import dev.roster.benchmarks.measure.RatioTable.Asked;
import dev.roster.benchmarks.measure.WaitingClients;
import dev.roster.benchmarks.measure.WorkDirectory;
import dev.roster.test.RosterProcess;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;

/**
 * The requests of Spring Cloud Config's clients, sent to Config server and to our port for them: each in a process of its own, with
 * the same documents and without credentials. The rival reads files of a folder, which spares it the fetch from Git.
 *
 * <p>Roster keeps answers, so one row asks each time for a profile that nobody has asked for before.
 *
 * <p>Arguments: seconds of warm-up for each server (35), rounds of a second (3), applications (500), directory (a temporary one).
 */
public final class ConfigClientReads {

    private static final int CLIENTS = 16;
    private static final AtomicLong PROFILES = new AtomicLong();
    private static final List<Read> READS = List.of(new Read("environment", ConfigClientReads::environment),
            new Read("environment, never asked before", i -> environment(i) + ",p" + PROFILES.incrementAndGet()),
            new Read("merged YAML", i -> "/" + Applications.name(i) + "-" + Applications.PROFILE + ".yml"));

    private record Read(String name, IntFunction<String> path) {

        CompletableFuture<?> send(HttpCalls http, int application) {
            return http.send(http.request(path.apply(application)).header("Accept",
                    "application/vnd.spring-cloud.config-server.v2+json, text/plain"));
        }
    }

    private ConfigClientReads() {}

    /** Runs the benchmark and prints a table. */
    public static void main(String[] args) throws Exception {
        Duration warmUp = Duration.ofSeconds(args.length > 0 ? Long.parseLong(args[0]) : 35);
        int rounds = args.length > 1 ? Integer.parseInt(args[1]) : 3;
        int applications = args.length > 2 ? Integer.parseInt(args[2]) : 500;
        try (WorkDirectory work = WorkDirectory.of(args, 3, "config-client-reads")) {
            run(work.path(), warmUp, applications,
                    new RatioTable(System.out, "Config server", "applications", 1, rounds, applications));
        }
        System.exit(0);
    }

    private static void run(Path directory, Duration warmUp, int applications, RatioTable table) throws Exception {
        Applications documents = new Applications(applications);
        documents.writeTo(directory.resolve("files"));
        int port = Ports.free();
        try (RosterProcess process = RosterProcess.builder().untunedJvm().property("roster.security.enabled", "false")
                .property("roster.protocol.enabled", "config")
                .property("roster.protocol.config.port", Integer.toString(port))
                .dataDirectory(directory.resolve("roster")).build().start().awaitReady();
                HttpCalls api = new HttpCalls(process.address());
                HttpCalls our = new HttpCalls(URI.create("http://127.0.0.1:" + port));
                ConfigServerProcess rival = ConfigServerProcess.start(directory.resolve("files"), environment(0));
                HttpCalls their = new HttpCalls(rival.address())) {
            documents.publishTo(api);
            for (HttpCalls http : List.of(their, our)) {
                WaitingClients.measure(CLIENTS, applications, warmUp.toNanos(),
                        i -> CompletableFuture.allOf(
                                READS.stream().map(read -> read.send(http, i)).toArray(CompletableFuture<?>[]::new)));
            }
            ProcessHandle server = ProcessHandle.of(process.pid()).orElseThrow();
            table.printHeading();
            for (Read read : READS) {
                table.compare(read.name(), List.of(new Asked(rival.process(), i -> read.send(their, i)),
                        new Asked(server, i -> read.send(our, i))), 1, CLIENTS);
            }
        }
    }

    private static String environment(int application) {
        return "/" + Applications.name(application) + "/" + Applications.PROFILE;
    }
}
