package dev.roster.benchmarks.registry;

import dev.roster.benchmarks.measure.Ports;
import dev.roster.benchmarks.measure.ProcessorUse;
import dev.roster.benchmarks.measure.WorkDirectory;
import dev.roster.benchmarks.registry.Comparison.Measured;
import dev.roster.test.RosterProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * The calls of Eureka's clients, as the same bytes to one Eureka server and then to one Roster. Nobody is asked for credentials. The
 * registry does not change while it is read, so both servers answer from their caches, and the delta holds every instance.
 *
 * <p>Arguments: instances, ten to a service (default 1,000); seconds of each measurement (4), after twice as many of warming up;
 * directory (a temporary one). The defaults take two minutes.
 */
public final class BesideEureka {

    private static final int SERVICE_SIZE = 10;
    private static final String GZIP = "Accept-Encoding: gzip\r\n";

    private final Comparison figures = new Comparison(System.err);
    private final Refusals refusals = new Refusals();
    private final Map<String, List<byte[]>> calls = new LinkedHashMap<>();
    private final List<byte[]> registrations = new ArrayList<>();
    private final Duration time;

    private BesideEureka(Duration time) {
        this.time = time;
    }

    /** Runs the benchmark and prints a table. */
    public static void main(String[] args) throws Exception {
        int instances = args.length > 0 ? Integer.parseInt(args[0]) : 1000;
        BesideEureka run = new BesideEureka(Duration.ofSeconds(args.length > 1 ? Long.parseLong(args[1]) : 4));
        try (WorkDirectory work = WorkDirectory.of(args, 2, "beside-eureka");
                EurekaCatalog eureka = new EurekaCatalog(work.path())) {
            run.prepare(eureka, instances);
            run.measure(Measured.EUREKA, eureka.ports().getFirst(), eureka.servers().getFirst());
        }
        int port = Ports.free();
        try (RosterProcess roster = RosterProcess.builder().untunedJvm().property("roster.security.enabled", "false")
                .property("roster.protocol.enabled", "eureka")
                .property("roster.protocol.eureka.port", Integer.toString(port)).build()) {
            run.measure(Measured.ROSTER, port, ProcessHandle.of(roster.start().awaitReady().pid()).orElseThrow());
        }
        run.figures.printBesideEureka(System.out);
        System.out.printf("%nRefused and sent again: %d %s%n", run.refusals.count(), run.refusals.first());
    }

    private void prepare(Catalog requests, int instances) {
        registrations.addAll(forEach(instances, requests::register));
        calls.put("lookups", forEach(instances, (service, _) -> requests.lookup(service)));
        calls.put("full fetches", List.of(HttpConnection.request("GET", "/eureka/apps/", GZIP, null)));
        calls.put("deltas", List.of(HttpConnection.request("GET", "/eureka/apps/delta", GZIP, null)));
        calls.put("renewals", forEach(instances, requests::renew));
    }

    private static List<byte[]> forEach(int instances, BiFunction<String, String, byte[]> request) {
        return IntStream.range(0, instances)
                .mapToObj(i -> request.apply(Names.service(i / SERVICE_SIZE), Names.instance(i))).toList();
    }

    private void measure(Measured who, int port, ProcessHandle server) throws Exception {
        Load<HttpConnection> clients = new Load<>(Settings.CLIENTS, _ -> new HttpConnection(port, refusals));
        clients.each(0, registrations.size(), inTurn(registrations));
        for (List<byte[]> requests : calls.values()) {
            clients.during(time.multipliedBy(2), inTurn(requests));
        }
        for (Map.Entry<String, List<byte[]>> call : calls.entrySet()) {
            ProcessorUse processor = ProcessorUse.of(server);
            figures.put(who, call.getKey() + " per second", call.getKey(),
                    clients.during(time, inTurn(call.getValue())), processor);
        }
    }

    private static Load.Operation<HttpConnection> inTurn(List<byte[]> requests) {
        return (connection, number) -> connection.exchange(requests.get(Math.floorMod(number, requests.size())));
    }
}
