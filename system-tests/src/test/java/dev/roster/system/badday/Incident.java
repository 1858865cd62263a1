package dev.roster.system.badday;

import static dev.roster.system.badday.Shop.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.test.RosterProcess;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** Measures one step of the day. */
final class Incident {
    static final String HEADER = "| Step | Failed requests | Named after | Recovered after | Longest pause of writes | Alerts |";
    /** So many successful requests in a row end an incident. */
    private static final int CALM_REQUESTS = 100;

    private final Shop shop;
    private final Instant opened = Instant.now();
    private final int failedBefore;
    private final long answeredBefore;
    private Instant caused = opened;
    private Instant remedied = opened;
    private String named = "";
    private String recovered = "";

    Incident(Shop shop) {
        this.shop = shop;
        failedBefore = shop.load.failures().size();
        answeredBefore = shop.load.answered();
    }

    /** The preparations are over, and both times count from now. */
    void begins() {
        caused = Instant.now();
        remedied = caused;
    }

    /** Reloads a page of the console until its text has a match of a regular expression. */
    void awaitNamed(RosterProcess member, String path, String cause) {
        SOON.untilAsserted(() -> {
            String page = shop.page(member, path);
            assertThat(page).containsPattern(cause);
            System.out.println(Instant.now() + " " + path + ":" + page);
        });
        named = seconds(caused.until(Instant.now()));
    }

    /** The time to recover counts from now. */
    void operatorActs() {
        remedied = Instant.now();
    }

    /** Ends the time to recover now. */
    void recovered() {
        recovered = seconds(remedied.until(Instant.now()));
    }

    /** Ends the time to recover with the last failed request. */
    void awaitLastFailure() {
        awaitCalm();
        recovered = seconds(
                shop.load.lastFailure().filter(remedied::isBefore).map(remedied::until).orElse(Duration.ZERO));
    }

    /** Waits until requests and writes succeed. */
    void awaitCalm() {
        int written = shop.journal.acknowledged().size();
        AtomicInteger failed = new AtomicInteger(-1);
        AtomicLong goal = new AtomicLong();
        SOON.alias("requests succeed").until(() -> {
            int now = failures().size();
            if (failed.getAndSet(now) != now) {
                goal.set(shop.load.answered() + CALM_REQUESTS);
            }
            return shop.load.answered() >= goal.get();
        });
        SOON.alias("writes succeed").until(() -> shop.journal.acknowledged().size() > written);
    }

    List<String> failures() {
        return shop.load.failures().stream().skip(failedBefore).toList();
    }

    /** Returns what the overviews said while requests kept failing. */
    List<OverviewWatch.Reading> overviews() {
        return shop.overviews.since(opened);
    }

    String row(String step) {
        int failed = failures().size();
        String alerts = shop.prometheus
                .now("max_over_time(ALERTS[" + (caused.until(Instant.now()).toSeconds() + 1) + "s])").stream()
                .map(alert -> alert.at("/metric/alertname").asString() + " "
                        + alert.at("/metric/alertstate").asString())
                .distinct().collect(Collectors.joining(", "));
        return "| %s | %d of %d | %s | %s | %s | %s |".formatted(step, failed,
                failed + shop.load.answered() - answeredBefore,
                named, recovered, seconds(shop.journal.longestPauseSince(opened)), alerts);
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
    }
}
