package dev.roster.spring.config;

import dev.roster.api.config.PropertyState;
import dev.roster.spring.config.RosterConfigEvent.Problem;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.cloud.gateway.config.GatewayProperties;
import org.springframework.cloud.gateway.event.RefreshRoutesEvent;
import org.springframework.cloud.gateway.event.RefreshRoutesResultEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

/**
 * Waits until Spring Cloud Gateway has built changed routes. Left alone, it does so in the background, and only logs a
 * route that it cannot build.
 */
final class GatewayRoutes implements LiveProperties, ApplicationListener<RefreshRoutesResultEvent> {
    private static final String PREFIX = "spring.cloud.gateway.server.webflux.";
    private static final List<String> LISTS = List.of(PREFIX + "routes", PREFIX + "default-filters");
    private static final int PATIENCE_SECONDS = 10;

    private final ApplicationContext context;
    private final BlockingQueue<RefreshRoutesResultEvent> result = new LinkedBlockingQueue<>(1);

    GatewayRoutes(ApplicationContext context) {
        this.context = context;
    }

    @Override
    public List<Effect> apply(Set<String> changed) {
        List<String> names = changed.stream().filter(name -> LISTS.stream().anyMatch(list -> isIn(list, name)))
                .toList();
        String[] beans = context.getBeanNamesForType(GatewayProperties.class);
        if (names.isEmpty() || beans.length != 1) {
            return List.of();
        }
        RefreshRoutesResultEvent built = build();
        Throwable failure = built == null ? null : built.getThrowable();
        if (failure != null && (BindingProblems.find(failure, IllegalArgumentException.class) != null
                || BindingProblems.find(failure, BindException.class) != null)) {
            throw new RosterConfigRejectedException(
                    LISTS.stream().filter(list -> names.stream().anyMatch(name -> isIn(list, name)))
                            .map(list -> new Problem(list, null, "expected valid predicates and filters, see the log"))
                            .toList(),
                    new IllegalArgumentException(failure));
        }
        String doubt = null;
        if (built == null || failure != null) {
            doubt = "the gateway has not built the routes yet";
        } else if (!context.getBean(GatewayProperties.class).isFailOnRouteDefinitionError()) {
            doubt = "the gateway skips routes that it cannot build";
        }
        PropertyState state = doubt == null ? PropertyState.IN_EFFECT : PropertyState.UNKNOWN;
        String reason = doubt;
        return names.stream().map(name -> new Effect(name, beans[0], state, reason)).toList();
    }

    private static boolean isIn(String list, String name) {
        return PropertyNames.contains(PropertyNames.of(list), PropertyNames.of(name));
    }

    private @Nullable RefreshRoutesResultEvent build() {
        result.clear();
        context.publishEvent(new RefreshRoutesEvent(this));
        try {
            return result.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    @Override
    public void onApplicationEvent(RefreshRoutesResultEvent event) {
        boolean unused = result.offer(event);
    }
}
