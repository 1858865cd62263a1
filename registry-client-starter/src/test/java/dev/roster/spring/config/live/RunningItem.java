package dev.roster.spring.config.live;

import static org.awaitility.Awaitility.await;

import dev.roster.api.config.PropertyReport;
import dev.roster.api.config.PropertyState;
import dev.roster.spring.config.PropertyStates;
import dev.roster.spring.config.RosterConfigSource;
import dev.roster.spring.testing.FakeRoster;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.context.ConfigurableApplicationContext;

/** The item {@code orders} of a running application. */
record RunningItem(FakeRoster roster, ConfigurableApplicationContext context) {
    static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Publishes YAML, waits until it is applied or rejected, and returns the states by property. */
    Map<String, PropertyState> publish(String content) {
        long before = report().current();
        roster.publish("orders", content);
        RosterConfigSource.Report report = await().pollInterval(Duration.ofMillis(10)).atMost(PATIENCE)
                .until(this::report, item -> item.current() > before
                        && (item.applied() == item.current() || Long.valueOf(item.current()).equals(item.rejected())));
        return context.getBean(PropertyStates.class).of(report).stream()
                .collect(Collectors.toMap(PropertyReport::name, PropertyReport::state));
    }

    private RosterConfigSource.Report report() {
        return context.getBean(RosterConfigSource.class).reports().stream()
                .filter(report -> report.item().name().equals("orders")).findFirst().orElseThrow();
    }
}
