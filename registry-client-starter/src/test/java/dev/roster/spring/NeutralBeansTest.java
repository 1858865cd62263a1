package dev.roster.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.openfeature.sdk.FeatureProvider;
import dev.openfeature.sdk.NoOpProvider;
import dev.openfeature.sdk.OpenFeatureAPI;
import dev.roster.spring.client.RosterClientAutoConfiguration;
import dev.roster.spring.lane.RosterLaneAutoConfiguration;
import dev.roster.spring.testing.Applications;
import dev.roster.spring.testing.Contexts;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.task.TaskDecorator;
import org.springframework.http.server.reactive.ContextPathCompositeHandler;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.integration.support.locks.DefaultLockRegistry;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;
import org.springframework.web.server.adapter.WebHttpHandlerBuilder;

/**
 * The starter adds no bean that a library could take for the application's. Libraries find beans by type, so each foreign
 * type of the starter's beans must be listed here. {@code NeutralStarterIT} checks the result with real libraries.
 */
class NeutralBeansTest {

    /** Types of every object, and the callbacks of Spring's container. */
    private static final Pattern OF_THE_CONTAINER = Pattern.compile(
            "java\\.lang\\.(Object|Record|AutoCloseable)|org\\.springframework\\.((aop|beans|context)\\..*|core\\.(Priority)?Ordered)");

    /** Extension points: their libraries expect any number of them. */
    private static final Set<String> COLLECTED = Set.of("Capability", "ConnectionDetails",
            "ConfigurationPropertiesBindHandlerAdvisor",
            "AbstractHealthIndicator", "Filter", "OncePerRequestFilter", "GlobalFilter", "HttpHeadersFilter",
            "RequestHttpHeadersFilter",
            "GrpcChannelBuilderCustomizer", "ServerBuilderCustomizer", "Factory", "LoadBalancerLifecycle",
            "LoadBalancerRequestTransformer",
            "LoadBalancerClientRequestTransformer", "LoadBalancerFeignRequestTransformer", "MeterBinder",
            "ObservationHandler",
            "DiscoveryClient", "ReactiveDiscoveryClient");

    /** What the starter is documented to provide, unless the application has its own. */
    private static final Set<String> PROVIDED = Set.of("AbstractAutoServiceRegistration", "Registration",
            "ServiceRegistry", "BlockingLoadBalancerClient",
            "ConfigDataContextRefresher", "ContextPropagatingTaskDecorator", "EventProvider", "OpenFeatureClient",
            "LockRegistry",
            "LoggingRebinder");

    @RegisterExtension
    final Applications applications = new Applications();

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Orders {
        @Bean
        OpenFeatureAPI api() {
            return OpenFeatureAPI.createIsolated();
        }
    }

    @ParameterizedTest
    @EnumSource
    void everyForeignTypeOfABeanIsMeantToBeFound(WebApplicationType type) {
        ConfigurableApplicationContext context = applications.run(type, Orders.class,
                "--spring.config.import=optional:roster:", "--roster.lanes.enabled=true", "--roster.flags.enabled=true",
                "--roster.config.refresh.value-annotations=true", "--management.endpoints.web.exposure.include=*",
                "--spring.reactor.context-propagation=limited");
        Set<String> unexpected = new TreeSet<>();

        for (String name : context.getBeanNamesForType(Object.class)) {
            if (name.startsWith("roster")) {
                foreignTypes(context.getBean(name).getClass()).filter(one -> !isExpected(one))
                        .forEach(one -> unexpected.add(name + " is a " + one.getName()));
            }
        }

        assertThat(unexpected).isEmpty();
    }

    private static boolean isExpected(Class<?> type) {
        return OF_THE_CONTAINER.matcher(type.getName()).matches() || COLLECTED.contains(type.getSimpleName())
                || PROVIDED.contains(type.getSimpleName());
    }

    /** Returns the nearest supertypes that are not Roster's. */
    private static Stream<Class<?>> foreignTypes(Class<?> type) {
        return type.getName().startsWith("dev.roster.")
                ? Stream.<Class<?>>concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                        .flatMap(NeutralBeansTest::foreignTypes)
                : Stream.of(type);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class WithOwnHandler {
        @Bean
        HttpHandler handler(ApplicationContext context) {
            return WebHttpHandlerBuilder.applicationContext(context).build();
        }

        @Bean
        RouterFunction<ServerResponse> echo() {
            return RouterFunctions.route().GET("/", request -> ServerResponse.ok()
                    .bodyValue(request.headers().header("baggage").toString())).build();
        }
    }

    @Test
    void aHandlerOfTheApplicationIsDecoratedToo() {
        ConfigurableApplicationContext context = applications.run(WebApplicationType.REACTIVE, WithOwnHandler.class);
        String port = context.getEnvironment().getProperty("local.server.port");

        assertThat(
                WebClient.create("http://127.0.0.1:" + port).get().header("baggage", "a=1,roster-lane=blue").retrieve()
                        .bodyToMono(String.class).block(Duration.ofSeconds(60)))
                .as("a gateway drops the lane").isEqualTo("[a=1]");
    }

    @Test
    void aHandlerThatIsDeclaredByItsClassKeepsIt() {
        new ReactiveWebApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(RosterClientAutoConfiguration.class, RosterLaneAutoConfiguration.class))
                .withPropertyValues("roster.client.addresses=" + applications.roster().address(),
                        "roster.client.last-good.enabled=false")
                .withUserConfiguration(WithNarrowHandler.class)
                .run(context -> assertThat(context).hasBean("rosterLaneHandlerDecorator").getBean("handler")
                        .isInstanceOf(ContextPathCompositeHandler.class));
    }

    @Configuration(proxyBeanMethods = false)
    static class WithNarrowHandler {
        @Bean
        ContextPathCompositeHandler handler() {
            return new ContextPathCompositeHandler(Map.of("/shop", (request, response) -> response.setComplete()));
        }
    }

    /** Comes after the starter's ordinary auto-configurations, as those in org.* and io.* do by their names. */
    @AutoConfiguration
    @AutoConfigureOrder(1)
    static class OfALibrary {
        @Bean
        @ConditionalOnMissingBean(LockRegistry.class)
        DefaultLockRegistry locks() {
            return new DefaultLockRegistry();
        }

        @Bean
        @ConditionalOnMissingBean
        TaskDecorator decorator() {
            return task -> task;
        }

        @Bean
        @ConditionalOnMissingBean
        FeatureProvider flags() {
            return new NoOpProvider();
        }
    }

    @Test
    void theDefaultsOfOtherAutoConfigurationsStay() {
        Contexts.of(applications.lastGood()).withConfiguration(AutoConfigurations.of(OfALibrary.class))
                .withBean(OpenFeatureAPI.class, OpenFeatureAPI::createIsolated)
                .withPropertyValues("roster.lanes.enabled=true", "roster.flags.enabled=true", "roster.flags.timeout=0s",
                        "spring.reactor.context-propagation=limited")
                .run(context -> assertThat(Stream.of(LockRegistry.class, TaskDecorator.class, FeatureProvider.class)
                        .flatMap(type -> Stream.of(context.getBeanNamesForType(type))))
                        .containsExactly("locks", "decorator", "flags"));
    }
}
