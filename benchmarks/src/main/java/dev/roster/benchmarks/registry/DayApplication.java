package dev.roster.benchmarks.registry;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One place where an application runs, in which one process follows another. Each has a connection for its requests and one for its stream.
 *
 * @param service the number of its service
 * @param number of this place within the service
 * @param lives of the processes, in order
 */
record DayApplication(DayCompany company, DayClock clock, int service, int number, List<Life> lives)
        implements
            Runnable {

    private static final Duration HEARTBEAT = Duration.ofSeconds(10);
    private static final int HEARTBEATS_PER_LOOKUP = 6;
    private static final int FOLLOWED = 5;
    private static final Duration START = Duration.ofSeconds(30);
    private static final Duration DAY_BEGINS = Duration.ofHours(7);
    private static final Duration DAY_ENDS = Duration.ofHours(20);
    private static final Duration SPREAD = Duration.ofMinutes(10);
    private static final double CRASHES = 0.1;
    private static final String OK = "HTTP/1.1 200";

    /**
     * A process.
     *
     * @param from when it registers
     * @param to when it ends
     * @param crashes whether it ends without a word
     */
    record Life(Duration from, Duration to, boolean crashes) {}

    /**
     * Says when processes run.
     *
     * @param byDay whether only from 7 to 20 o'clock
     * @param deployed when another version takes the place of the first process
     * @param first when the first day begins
     * @param end when it ends
     */
    static List<Life> lives(boolean byDay, Duration deployed, Duration first, Duration end, Random random) {
        Duration spread = Duration.ofSeconds(random.nextLong(SPREAD.toSeconds()));
        boolean crashes = random.nextDouble() < CRASHES;
        Duration from = byDay ? later(first, DAY_BEGINS).plus(spread) : first.plus(spread);
        Duration to = byDay && end.compareTo(DAY_ENDS) > 0 ? DAY_ENDS.plus(spread) : end;
        List<Life> lives = new ArrayList<>();
        if (deployed.compareTo(from) > 0 && deployed.compareTo(to) < 0) {
            lives.add(new Life(from, deployed, crashes));
            from = deployed.plus(START);
        }
        if (from.compareTo(to) < 0) {
            lives.add(new Life(from, to, false));
        }
        return lives;
    }

    private static Duration later(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    @Override
    public void run() {
        for (int i = 0; i < lives.size(); i++) {
            Life life = lives.get(i);
            clock.await(life.from);
            company.changeInstances(1);
            live(life, "/api/v1/namespaces/default/services/" + Names.service(service) + "/instances/"
                    + Names.service(service) + "-" + number + "-" + i);
            company.changeInstances(-1);
        }
    }

    private void live(Life life, String path) {
        Duration next = life.from;
        while (next.compareTo(life.to) < 0) {
            // After a failure it begins anew, as clients do.
            try (HttpConnection connection = company.connect();
                    Socket stream = new Socket(InetAddress.getLoopbackAddress(), company.port())) {
                company.ask(connection, company.request("PUT", path, """
                        {"host":"10.0.%d.%d","port":8080,"zone":"zone-a","version":"1.4.2","tags":["blue"],\
                        "metadata":{"management.port":"8081"}}""".formatted(service, number + 1)));
                AtomicBoolean leaving = new AtomicBoolean();
                Thread follower = Thread.ofVirtual().start(() -> follow(stream, leaving));
                next = keepAlive(connection, path, next, life.to);
                // The socket itself says that it is shut only after its reader has been woken.
                leaving.set(true);
                stream.shutdownInput();
                follower.join();
                if (!life.crashes) {
                    company.ask(connection, company.request("DELETE", path, null));
                }
            } catch (IOException e) {
                company.failed(e);
                next = next.plus(HEARTBEAT);
                clock.await(next);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    /** Returns the end. */
    private Duration keepAlive(HttpConnection connection, String path, Duration from, Duration to) throws IOException {
        byte[] heartbeat = company.request("PUT", path + "/heartbeat", "");
        byte[] lookup = company.request("GET",
                "/api/v1/namespaces/default/services/" + Names.service(service) + "?healthy=true", null);
        Duration next = from.plus(HEARTBEAT);
        for (int i = 0; next.compareTo(to) < 0; i++) {
            clock.await(next);
            company.ask(connection, heartbeat);
            if (i % HEARTBEATS_PER_LOOKUP == 0) {
                company.ask(connection, lookup);
            }
            next = next.plus(HEARTBEAT);
        }
        clock.await(to);
        return to;
    }

    /** Reads what the server tells until the process ends, and throws it away. */
    private void follow(Socket stream, AtomicBoolean leaving) {
        try {
            stream.getOutputStream().write(company.request("POST", "/api/v1/watch", IntStream.range(1, FOLLOWED + 1)
                    .mapToObj(i -> "{\"name\":\"%s\"}".formatted(Names.service(service / 2 + i)))
                    .collect(Collectors.joining(",", "{\"services\":[",
                            "],\"configs\":[{\"name\":\"%s\"}]}".formatted(Names.service(service))))));
            String status = new String(stream.getInputStream().readNBytes(OK.length()), StandardCharsets.US_ASCII);
            stream.getInputStream().transferTo(OutputStream.nullOutputStream());
            throw new IOException("a stream that began with " + status + " has ended");
        } catch (IOException e) {
            if (!leaving.get()) {
                company.failed(e);
            }
        }
    }
}
