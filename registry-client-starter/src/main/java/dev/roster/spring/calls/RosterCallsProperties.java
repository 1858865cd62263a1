package dev.roster.spring.calls;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Observation of load-balanced calls.
 *
 * @param report Whether to report the calls that the application makes and the requests that it serves. Canaries, gray
 *     releases and publications are judged by these reports.
 * @param ejectionFailures Number of consecutive failed calls after which an instance is ejected; zero disables ejection.
 * @param ejectionTime Duration of the first ejection. Each further one without a successful call in between lasts that much
 *     longer, up to ten times as long.
 * @param maxEjectionPercent Share of a service's instances that may be ejected at once. One may always be, unless it is
 *     the only one.
 */
@ConfigurationProperties("roster.calls")
public record RosterCallsProperties(@DefaultValue("true") boolean report, @DefaultValue("5") int ejectionFailures,
        @DefaultValue("30s") Duration ejectionTime, @DefaultValue("30") int maxEjectionPercent) {

    /** Binds the properties. */
    @ConstructorBinding
    public RosterCallsProperties {
        require(ejectionFailures >= 0, "ejection-failures: expected zero or more, got " + ejectionFailures);
        require(ejectionTime.toSeconds() >= 1 && ejectionTime.compareTo(Duration.ofHours(1)) <= 0,
                "ejection-time: expected 1s to 1h, got " + ejectionTime);
        require(maxEjectionPercent >= 1 && maxEjectionPercent <= 100,
                "max-ejection-percent: expected 1 to 100, got " + maxEjectionPercent);
    }

    /** Returns the defaults. Spring Cloud creates such an instance whenever it rebinds properties. */
    public RosterCallsProperties() {
        this(true, 5, Duration.ofSeconds(30), 30);
    }

    private static void require(boolean valid, String problem) {
        if (!valid) {
            throw new IllegalArgumentException("roster.calls." + problem);
        }
    }
}
