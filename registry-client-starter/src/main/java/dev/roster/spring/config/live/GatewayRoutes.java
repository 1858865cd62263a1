package dev.roster.spring.config.live;

import static org.springframework.cloud.gateway.handler.predicate.WeightRoutePredicateFactory.GROUP_KEY;

import dev.roster.api.config.PropertyState;
import dev.roster.spring.config.RosterConfigEvent.Problem;
import dev.roster.spring.config.binding.BindingProblems;
import dev.roster.spring.config.binding.PropertyNames;
import dev.roster.spring.config.binding.RosterConfigRejectedException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.cloud.gateway.config.GatewayProperties;
import org.springframework.cloud.gateway.event.FilterArgsEvent;
import org.springframework.cloud.gateway.event.PredicateArgsEvent;
import org.springframework.cloud.gateway.event.RefreshRoutesEvent;
import org.springframework.cloud.gateway.event.RefreshRoutesResultEvent;
import org.springframework.cloud.gateway.event.RouteDeletedEvent;
import org.springframework.cloud.gateway.filter.WeightCalculatorWebFilter;
import org.springframework.cloud.gateway.filter.ratelimit.AbstractRateLimiter;
import org.springframework.cloud.gateway.handler.predicate.PredicateDefinition;
import org.springframework.cloud.gateway.route.RouteDefinition;
import org.springframework.cloud.gateway.support.NameUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.expression.ExpressionException;

/**
 * Waits until Spring Cloud Gateway has built changed routes. Left alone, it does so in the background, only logs a
 * route that it cannot build, and keeps the weights and rate limits that routes no longer have.
 */
public final class GatewayRoutes implements LiveProperties {
    private static final String PREFIX = "spring.cloud.gateway.server.webflux.";
    private static final List<String> LISTS = List.of(PREFIX + "routes", PREFIX + "default-filters");

    /** Failures that a route's definition causes, as opposed to those of a discovery client or a route repository. */
    private static final List<Class<? extends Throwable>> INVALID = List.of(IllegalArgumentException.class,
            BindException.class, ExpressionException.class, NoSuchBeanDefinitionException.class);

    private final ApplicationContext context;
    private final GatewayBuilds builds = new GatewayBuilds();

    /** The weight groups that builds have put routes into, also builds that failed. */
    private final Set<RouteSetting> weightGroups = ConcurrentHashMap.newKeySet();

    /** The prefixes of filter arguments that builds have published, such as {@code redis-rate-limiter}. */
    private final Set<RouteSetting> argumentPrefixes = ConcurrentHashMap.newKeySet();

    private record RouteSetting(@Nullable String routeId, @Nullable String name) {}

    public GatewayRoutes(ApplicationContext context) {
        this.context = context;
    }

    @Override
    public List<Effect> apply(Set<String> changed) {
        List<Effect> effects = forecast(changed);
        if (effects.isEmpty()) {
            return List.of();
        }
        // A build of the old routes that ended after this one would replace the new routes.
        boolean alone = builds.awaitAll();
        RefreshRoutesResultEvent built = build();
        Throwable failure = built == null ? null : built.getThrowable();
        if (failure != null && INVALID.stream().anyMatch(type -> BindingProblems.find(failure, type) != null)) {
            throw new RosterConfigRejectedException(
                    LISTS.stream().filter(list -> changed.stream().anyMatch(name -> isIn(list, name)))
                            .map(list -> new Problem(list, null, "expected valid predicates and filters, see the log"))
                            .toList(),
                    new IllegalArgumentException(failure));
        }
        if (!alone || built == null || failure != null) {
            return unknown(effects, "the gateway has not built the routes yet");
        }
        return definitions().stream().anyMatch(GatewayRoutes::hasUnreadableCors)
                ? unknown(effects, "the gateway cannot read CORS settings whose allowCredentials or maxAge is text")
                : effects;
    }

    private static List<Effect> unknown(List<Effect> effects, String reason) {
        return effects.stream()
                .map(effect -> new Effect(effect.property(), effect.bean(), PropertyState.UNKNOWN, reason)).toList();
    }

    @Override
    public List<Effect> forecast(Set<String> properties) {
        String[] beans = context.getBeanNamesForType(GatewayProperties.class);
        return properties.stream()
                .filter(name -> beans.length == 1 && LISTS.stream().anyMatch(list -> isIn(list, name)))
                .map(name -> context.getBean(GatewayProperties.class).isFailOnRouteDefinitionError()
                        ? new Effect(name, beans[0], PropertyState.IN_EFFECT, null)
                        : new Effect(name, beans[0], PropertyState.UNKNOWN,
                                "the gateway skips routes that it cannot build"))
                .toList();
    }

    private static boolean isIn(String list, String name) {
        return PropertyNames.contains(PropertyNames.of(list), PropertyNames.of(name));
    }

    private @Nullable RefreshRoutesResultEvent build() {
        leaveWeightGroups();
        Set<RouteSetting> earlier = new HashSet<>(argumentPrefixes);
        argumentPrefixes.clear();
        context.publishEvent(new RefreshRoutesEvent(this));
        RefreshRoutesResultEvent built = builds.awaitAll() ? builds.lastResult() : null;
        if (built != null && built.isSuccess()) {
            earlier.removeAll(argumentPrefixes);
            earlier.forEach(this::removeRateLimit);
        } else {
            argumentPrefixes.addAll(earlier);
        }
        return built;
    }

    /**
     * Before the build, which recalculates the shares, so that no request is assigned to a route that is gone. The
     * build also puts back the routes that come from elsewhere than the properties.
     */
    private void leaveWeightGroups() {
        Set<RouteSetting> left = new HashSet<>(weightGroups);
        for (RouteDefinition route : definitions()) {
            route.getPredicates().stream().filter(predicate -> "Weight".equals(predicate.getName()))
                    .map(PredicateDefinition::getArgs)
                    .map(args -> args.getOrDefault(GROUP_KEY, args.get(NameUtils.generateName(0))))
                    .forEach(group -> left.remove(new RouteSetting(route.getId(), group)));
        }
        weightGroups.removeAll(left);
        // Not published, since a route that has left its group may still exist.
        context.getBeanProvider(WeightCalculatorWebFilter.class)
                .forEach(weights -> left.forEach(member -> weights
                        .onApplicationEvent(new RouteDeletedEvent(this, Objects.requireNonNull(member.routeId())))));
    }

    private void removeRateLimit(RouteSetting prefix) {
        for (AbstractRateLimiter<?> limiter : context.getBeanProvider(AbstractRateLimiter.class)) {
            // Its getter is protected.
            Object name = new DirectFieldAccessor(
                    Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(limiter), limiter))
                    .getPropertyValue("configurationPropertyName");
            if (Objects.equals(prefix.name(), name)) {
                limiter.getConfig().remove(prefix.routeId());
            }
        }
    }

    /** The gateway casts these values. If one is text, it logs the failure and updates the CORS settings of no route. */
    private static boolean hasUnreadableCors(RouteDefinition route) {
        return route.getMetadata().get("cors") instanceof Map<?, ?> cors
                && (cors.get("allowCredentials") instanceof String || cors.get("maxAge") instanceof String);
    }

    private List<RouteDefinition> definitions() {
        return context.getBean(GatewayProperties.class).getRoutes();
    }

    @EventListener(RefreshRoutesEvent.class)
    @Order(Ordered.HIGHEST_PRECEDENCE) // Before the build, which may end at once.
    void buildStarted() {
        builds.started();
    }

    @EventListener
    void buildEnded(RefreshRoutesResultEvent result) {
        builds.ended(result);
    }

    @EventListener
    void predicateBound(PredicateArgsEvent event) {
        Object group = event.getArgs().get(GROUP_KEY);
        if (group != null) {
            weightGroups.add(new RouteSetting(event.getRouteId(), group.toString()));
        }
    }

    @EventListener
    void filterBound(FilterArgsEvent event) {
        for (String argument : event.getArgs().keySet()) {
            for (int end = argument.indexOf('.'); end > 0; end = argument.indexOf('.', end + 1)) {
                argumentPrefixes.add(new RouteSetting(event.getRouteId(), argument.substring(0, end)));
            }
        }
    }
}
