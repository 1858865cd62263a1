package dev.roster.spring.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.PropertyReport;
import dev.roster.spring.client.RosterClientAutoConfiguration;
import dev.roster.spring.config.binding.RosterConfigRejectedException;
import dev.roster.spring.config.live.LiveProperties;
import dev.roster.spring.testing.Applications;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.cloud.autoconfigure.ConfigurationPropertiesRebinderAutoConfiguration;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * A small application with refresh and nothing else of the starter, for tests of {@link LiveProperties}. It rejects a
 * version that sets {@code veto}, after all other live properties have seen it.
 */
final class LiveApplication {
    static final Duration SOON = Duration.ofSeconds(30);

    private final Applications applications;
    private final ConfigurableApplicationContext context;
    private final Queue<RosterConfigEvent> events = new ConcurrentLinkedQueue<>();
    private volatile List<String> effects = List.of();

    /** To be imported by the configuration. */
    @ImportAutoConfiguration({RefreshAutoConfiguration.class, ConfigurationPropertiesRebinderAutoConfiguration.class,
            RosterClientAutoConfiguration.class, RosterConfigAutoConfiguration.class,
            RosterLivePropertiesAutoConfiguration.class})
    static class Refresh {}

    LiveApplication(Applications applications, Class<?> configuration, String content, String... arguments) {
        this.applications = applications;
        applications.roster().publish("orders", "properties", content);
        List<String> all = new ArrayList<>(List.of("--spring.config.import=roster:"));
        all.addAll(List.of(arguments));
        context = applications.run(WebApplicationType.NONE, configuration, all.toArray(String[]::new));
        context.addApplicationListener(ApplicationListener.forPayload(payload -> {
            if (payload instanceof RosterConfigEvent event) {
                events.add(event);
            }
        }));
        List<LiveProperties> others = context.getBeanProvider(LiveProperties.class).stream().toList();
        context.getBeanFactory().registerSingleton("veto", (LiveProperties) changed -> {
            // Asks them a second time within the refresh, to see their effects before the starter merges them.
            effects = others.stream().flatMap(live -> live.apply(changed).stream())
                    .map(effect -> effect.property() + " " + effect.bean() + " " + effect.state()).toList();
            if (context.getEnvironment().containsProperty("veto")) {
                throw new RosterConfigRejectedException(List.of(), new IllegalStateException("vetoed"));
            }
            return List.of();
        });
    }

    <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    <T> T bean(String name, Class<T> type) {
        return context.getBean(name, type);
    }

    PropertyReport report(String property) {
        return bean(RosterConfigSource.class).reports().stream()
                .flatMap(item -> bean(PropertyStates.class).of(item).stream())
                .filter(report -> report.name().equals(property)).findFirst().orElseThrow();
    }

    /** Publishes a version that must be accepted, and returns its effects as "property bean STATE". */
    List<String> accept(String content) {
        assertThat(publish(content)).isInstanceOf(RosterConfigEvent.Applied.class);
        return effects;
    }

    /** Publishes a version that must be rejected, and returns its problems as "property: reason". */
    List<String> reject(String content) {
        RosterConfigEvent event = publish(content);
        assertThat(event).isInstanceOf(RosterConfigEvent.Rejected.class);
        return ((RosterConfigEvent.Rejected) event).problems().stream()
                .map(problem -> problem.property() + ": " + problem.reason()).toList();
    }

    private RosterConfigEvent publish(String content) {
        applications.roster().publish("orders", "properties", content);
        await().pollInterval(Duration.ofMillis(10)).atMost(SOON).until(() -> !events.isEmpty());
        return events.remove();
    }
}
