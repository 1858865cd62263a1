package dev.roster.system.badday;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.overview.GlobalOverview;
import dev.roster.api.overview.Overview;
import dev.roster.api.overview.OverviewCounts;
import dev.roster.client.ApiCall;
import dev.roster.client.ApiOperations;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterException;
import dev.roster.system.walkthrough.ConstantLoad;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** While requests keep failing, reads at each member what the home page, the namespace's and the applications' pages show. */
final class OverviewWatch implements AutoCloseable {
    /** Requests keep failing once they have for as long as the server's window of error rates. */
    private static final Duration LASTING = Duration.ofSeconds(15);
    /** A time without a failed request that ends an outage. */
    private static final Duration CALM = Duration.ofSeconds(2);
    private static final String NAMESPACE = "/namespaces/default/overview";

    private final ConstantLoad load;
    private final List<RosterClient> members;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> watching;
    private final List<Reading> readings = new CopyOnWriteArrayList<>();
    private Instant lastCalm = Instant.now();

    record Reading(Instant at, int member, String overview, OverviewCounts counts) {
        /** A rollback is listed for a day, and would otherwise hide every later silence. */
        boolean saysAllIsWell() {
            return counts.attention() == counts.rollbacks();
        }
    }

    OverviewWatch(ConstantLoad load, List<RosterClient> members) {
        this.load = load;
        this.members = members;
        watching = thread.scheduleWithFixedDelay(this::look, 0, 1, TimeUnit.SECONDS);
    }

    private void look() {
        Instant now = Instant.now();
        if (load.lastFailure().filter(now.minus(CALM)::isBefore).isEmpty()) {
            lastCalm = now;
        } else if (lastCalm.plus(LASTING).isBefore(now)) {
            IntStream.rangeClosed(1, members.size()).forEach(member -> read(now, member));
        }
    }

    private void read(Instant now, int member) {
        ApiOperations api = members.get(member - 1).retryingFor(Duration.ZERO).api();
        try {
            readings.add(
                    new Reading(now, member, "home", api.ask(ApiCall.get("/overview"), GlobalOverview.class).counts()));
            readings.add(
                    new Reading(now, member, "namespace", api.ask(ApiCall.get(NAMESPACE), Overview.class).counts()));
            for (String name : List.of("orders", "inventory")) {
                readings.add(new Reading(now, member, name,
                        api.ask(ApiCall.get(NAMESPACE).query("application", name), Overview.class).counts()));
            }
        } catch (RosterException e) {
            System.out.println(now + " no overview at m" + member + ": " + e.getMessage());
        }
    }

    List<Reading> since(Instant start) {
        assertThat(watching).isNotDone();
        return readings.stream().filter(reading -> reading.at().isAfter(start)).toList();
    }

    @Override
    public void close() {
        thread.close();
    }
}
