package dev.roster.benchmarks.counting;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.roster.api.canary.CanaryStatus;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.security.Role;
import dev.roster.client.ApiCall;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import java.io.EOFException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * The throughput of a Spring MVC application with {@code roster.calls.report} on, divided by that with it off. The endpoint
 * does no work, and a canary is running, so reports are as frequent as they get.
 *
 * <p>The applications share one JVM, so that all run the same compiled code. They take turns of a few milliseconds in random
 * order, so that other load hits all alike. A third one, also off, is the control, whose ratio should be 1. Reports are sent
 * during the turns of all three, so their cost is printed separately.
 */
public final class CountingCost {
    private static final int CONNECTIONS = 8;
    private static final int REQUESTS_EACH = 25;
    private static final Duration WARM_UP = Duration.ofSeconds(70);
    private static final Duration BATCH = Duration.ofSeconds(5);
    private static final int BATCHES = 20;

    /** Student's t for 95% and that many batches. */
    private static final double T = 2.093;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private CountingCost() {}

    /** The nanoseconds of a request: elapsed, and in CPU time of the web server's threads. */
    private record Cost(double elapsed, double cpu) {}

    /** Runs the benchmark and prints a table. */
    public static void main(String[] args) throws IOException {
        try (RosterProcess roster = RosterProcess.builder().build().start().awaitReady();
                Side off = new Side(roster, "off", false);
                Side on = new Side(roster, "on", true);
                Side control = new Side(roster, "control", false)) {
            roster.client().configs().create("roster.routing.on",
                    new PublishRequest(ConfigFormat.YAML, "canary: {version: '1'}", null));
            List<Side> sides = List.of(off, on, control);
            rounds(sides, WARM_UP);
            long[] starter = threads("(roster|HttpClient).*");
            long before = cpuNanos(starter);
            List<List<Map<Side, Cost>>> batches = new ArrayList<>();
            for (int i = 0; i < BATCHES; i++) {
                batches.add(rounds(sides, BATCH));
            }
            double background = (double) (cpuNanos(starter) - before) / BATCH.multipliedBy(BATCHES).toNanos();

            List<Map<Side, Cost>> all = batches.stream().flatMap(List::stream).toList();
            System.out.println(
                    "| Reports | CPU time of a request, us | Ratio of requests per CPU second | Ratio of requests per second |");
            System.out.println("| --- | ---: | ---: | ---: |");
            for (Side side : sides) {
                System.out.printf(Locale.ROOT, "| %s | %.1f | %s | %s |%n", side.name,
                        median(all, round -> side.in(round).cpu) / 1000,
                        interval(batches, round -> off.in(round).cpu / side.in(round).cpu),
                        interval(batches, round -> off.in(round).elapsed / side.in(round).elapsed));
            }
            System.out.printf(Locale.ROOT,
                    "%,d rounds. Roster has counted %,d requests. The starters' own threads used %.2f%% of a core.%n",
                    all.size(),
                    roster.client().api().ask(ApiCall.get("/namespaces/default/services/on/canary"), CanaryStatus.class)
                            .canaryCalls().calls(),
                    100 * background);
        }
    }

    private static List<Map<Side, Cost>> rounds(List<Side> sides, Duration time) throws IOException {
        List<Map<Side, Cost>> rounds = new ArrayList<>();
        List<Side> order = new ArrayList<>(sides);
        for (long began = System.nanoTime(); System.nanoTime() - began < time.toNanos();) {
            Collections.shuffle(order);
            Map<Side, Cost> round = new HashMap<>();
            for (Side side : order) {
                round.put(side, side.turn());
            }
            rounds.add(round);
        }
        return rounds;
    }

    /** Returns the mean of the batches' medians, with its 95% confidence interval. */
    private static <R> String interval(List<List<R>> batches, ToDoubleFunction<R> ratio) {
        double[] medians = batches.stream().mapToDouble(batch -> median(batch, ratio)).toArray();
        double mean = Arrays.stream(medians).sum() / BATCHES;
        double variance = Arrays.stream(medians).map(one -> (one - mean) * (one - mean)).sum() / (BATCHES - 1);
        double error = T * Math.sqrt(variance / BATCHES);
        return String.format(Locale.ROOT, "%.3f (%.3f-%.3f)", mean, mean - error, mean + error);
    }

    private static <R> double median(List<R> rounds, ToDoubleFunction<R> value) {
        double[] sorted = rounds.stream().mapToDouble(value).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    private static long[] threads(String names) {
        return Thread.getAllStackTraces().keySet().stream().filter(one -> one.getName().matches(names))
                .mapToLong(Thread::threadId).toArray();
    }

    private static long cpuNanos(long[] threads) {
        return Arrays.stream(threads).map(THREADS::getThreadCpuTime).sum();
    }

    @EnableAutoConfiguration
    @RestController
    static class Greeter {
        @GetMapping("/greeting")
        String greeting() {
            return "Hello!";
        }
    }

    /** An application, and plain sockets to it: an HTTP client would take more time than the application. */
    private static final class Side implements AutoCloseable {
        private static final byte[] REQUEST = "GET /greeting HTTP/1.1\r\nHost: localhost\r\nUser-Agent: Java-http-client/25\r\n\r\n"
                .getBytes(US_ASCII);

        private final String name;
        private final ConfigurableApplicationContext application;
        private final List<Socket> sockets = new ArrayList<>();
        private final byte[] response = new byte[1024];
        private final long[] workers;

        Side(RosterProcess roster, String name, boolean reports) throws IOException {
            this.name = name;
            int port = FreePorts.next();
            application = SpringApplication.run(Greeter.class, "--spring.application.name=" + name,
                    "--roster.calls.report=" + reports, "--roster.discovery.metadata.version=1",
                    "--roster.client.addresses=" + roster.address(),
                    "--roster.client.token=" + roster.issueToken(Role.APPLICATION),
                    "--roster.client.last-good.directory=" + roster.dataDirectory().resolveSibling(name),
                    "--server.address=127.0.0.1", "--server.port=" + port, "--server.tomcat.threads.max=10",
                    "--server.tomcat.max-keep-alive-requests=-1", "--server.tomcat.connection-timeout=10m",
                    "--spring.main.banner-mode=off", "--logging.level.root=warn");
            for (int i = 0; i < CONNECTIONS; i++) {
                sockets.add(new Socket(InetAddress.getLoopbackAddress(), port));
                sockets.getLast().setSoTimeout(60_000);
            }
            send();
            workers = threads("http-nio-.*" + port + "-.*");
        }

        Cost in(Map<Side, Cost> round) {
            return Objects.requireNonNull(round.get(this));
        }

        Cost turn() throws IOException {
            long cpu = cpuNanos(workers);
            long began = System.nanoTime();
            send();
            double requests = CONNECTIONS * REQUESTS_EACH;
            return new Cost((System.nanoTime() - began) / requests, (cpuNanos(workers) - cpu) / requests);
        }

        private void send() throws IOException {
            for (int i = 0; i <= REQUESTS_EACH; i++) {
                for (Socket socket : sockets) {
                    if (i > 0) {
                        receive(socket);
                    }
                    if (i < REQUESTS_EACH) {
                        socket.getOutputStream().write(REQUEST);
                    }
                }
            }
        }

        /** Only the greeting ends in an exclamation mark, so any other response fails the run. */
        private void receive(Socket socket) throws IOException {
            int length;
            do {
                length = socket.getInputStream().read(response);
                if (length < 0) {
                    throw new EOFException(name + " has closed the connection");
                }
            } while (response[length - 1] != '!');
        }

        @Override
        public void close() throws IOException {
            for (Socket socket : sockets) {
                socket.close();
            }
            application.close();
        }
    }
}
