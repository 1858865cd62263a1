package dev.roster.benchmarks.server;

import dev.roster.test.RosterCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;

/**
 * Writes on three members beside an earlier release, both with security and the audit log on, and without an AOT cache.
 * Both run all the time and take turns; a cell is the median ratio of the rounds, with the lowest and highest.
 *
 * <p>Arguments: the executable jar of the release, seconds of warm-up for each operation and cluster (40), rounds (9), and the
 * operations (put,registration,publication).
 */
public final class BesideRelease {

    private static final Duration ROUND = Duration.ofSeconds(4);
    private static final int CLIENTS = 16;

    private static long sent;

    private BesideRelease() {}

    /** Runs the benchmark and prints its table. */
    public static void main(String[] args) throws IOException {
        // Only this version would get an AOT cache.
        System.clearProperty("roster.server.unpack-to");
        Duration warmUp = Duration.ofSeconds(args.length > 1 ? Long.parseLong(args[1]) : 40);
        int rounds = args.length > 2 ? Integer.parseInt(args[2]) : 9;
        try (RosterCluster release = RosterCluster.start(3, member -> member.untunedJvm().serverJar(Path.of(args[0])));
                RosterCluster ours = RosterCluster.start(3, member -> member.untunedJvm())) {
            System.out.printf("| Operation | Ratio to the release | Per second |%n| --- | ---: | ---: |%n");
            for (String operation : (args.length > 3 ? args[3] : "put,registration,publication").split(",", -1)) {
                double[] rates = new double[rounds];
                double[] ratios = new double[rounds];
                measure(release, operation, warmUp);
                measure(ours, operation, warmUp);
                for (int i = 0; i < rounds; i++) {
                    rates[i] = measure(ours, operation, ROUND);
                    ratios[i] = rates[i] / measure(release, operation, ROUND);
                }
                Arrays.sort(rates);
                Arrays.sort(ratios);
                System.out.printf(Locale.ROOT, "| %s | %.2f (%.2f-%.2f) | %,.0f |%n",
                        operation,
                        ratios[rounds / 2], ratios[0], ratios[rounds - 1], rates[rounds / 2]);
            }
        }
        System.exit(0);
    }

    private static double measure(RosterCluster cluster, String operation, Duration duration)
            throws IOException {
        String token = "Authorization: Bearer " + cluster.token() + "\r\n";
        HttpLoad load = new HttpLoad(cluster.addresses().stream().map(URI::getPort).toList(), () -> {
            String namespace = "/api/v1/namespaces/n" + ++sent % 16;
            return switch (operation) {
                case "put" ->
                    HttpLoad.request("PUT", namespace + "/keys/k" + sent % 9000, token, "{\"n\":" + sent + "}");
                case "registration" ->
                    HttpLoad.request("PUT", namespace + "/services/s" + sent % 4096 + "/instances/i" + sent, token,
                            "{\"host\":\"127.0.0.1\",\"port\":8080,\"ttl\":\"PT1H\"}");
                case "publication" -> HttpLoad.request("PUT", namespace + "/configs/c" + sent, token,
                        "{\"format\":\"yaml\",\"content\":\"limit: " + sent + "\\n\"}");
                default ->
                    throw new IllegalArgumentException(operation + " is none of put, registration and publication");
            };
        });
        return load.run(CLIENTS, duration);
    }
}
