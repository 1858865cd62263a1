package dev.roster.benchmarks.server;

import dev.roster.benchmarks.measure.WorkDirectory;
import dev.roster.benchmarks.registry.PacedHeartbeats;
import dev.roster.benchmarks.registry.RegistryChurn;
import dev.roster.benchmarks.store.ThroughHttp;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Prints the first tables of the page on performance, all beside etcd, in one run: {@link ThroughHttp}, {@link RegistryChurn},
 * {@link PacedHeartbeats} and {@link IdleServer}.
 *
 * <p>Argument: directory on the disk to measure (a temporary one).
 */
public final class ThroughTheWire {
    private static final int ROUNDS = 3;
    private static final int HEARTBEAT_SECONDS = 5;

    private ThroughTheWire() {}

    /** Runs the benchmarks and prints their tables. */
    public static void main(String[] args) throws Exception {
        PrintStream out = System.out;
        long began = System.nanoTime();
        try (WorkDirectory work = WorkDirectory.of(args, 0, "through-the-wire")) {
            IdleServer.print(out, ROUNDS, section(out, "Start and memory", work));
            ThroughHttp.print(out, 1, ROUNDS, section(out, "One member by HTTP", work));
            RegistryChurn.printBesideEtcd(out, section(out, "Three members with 100,000 instances", work));
            PacedHeartbeats.print(out, HEARTBEAT_SECONDS, section(out, "Heartbeats", work));
        }
        out.printf("%nAll of it took %d s.%n", Duration.ofNanos(System.nanoTime() - began).toSeconds());
        System.exit(0);
    }

    private static Path section(PrintStream out, String heading, WorkDirectory work) throws Exception {
        out.printf("%n### %s%n%n", heading);
        return Files.createTempDirectory(work.path(), "run");
    }
}
