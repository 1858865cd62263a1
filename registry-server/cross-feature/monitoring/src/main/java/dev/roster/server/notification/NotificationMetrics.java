package dev.roster.server.notification;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;

/**
 * Counts events by outcome, once per receiver.
 *
 * @param failed also counts attempts that are retried
 */
public record NotificationMetrics(Counter sent, Counter failed, Counter dropped) {

    public static NotificationMetrics of(MeterRegistry meters) {
        return new NotificationMetrics(counter(meters, "sent"), counter(meters, "failed"), counter(meters, "dropped"));
    }

    private static Counter counter(MeterRegistry meters, String outcome) {
        return Counter.builder("roster.notifications")
                .description("Events per receiver: sent, failed (for each attempt) or dropped")
                .tag("outcome", outcome).register(meters);
    }
}
