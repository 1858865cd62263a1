package dev.roster.spring.lane;

import dev.roster.client.RosterClient;
import dev.roster.spring.client.HttpHandlerPostProcessor;
import dev.roster.spring.client.RosterClientAutoConfiguration;
import dev.roster.spring.client.RosterSetupException;
import io.grpc.ServerBuilder;
import io.micrometer.context.ContextRegistry;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.core.task.TaskDecorator;
import org.springframework.core.task.support.ContextPropagatingTaskDecorator;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.grpc.server.ServerBuilderCustomizer;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Hooks;

/** Lanes. A gateway drops the marks of incoming requests even if it does not use lanes itself. */
@AutoConfiguration(after = RosterClientAutoConfiguration.class)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE) // After libraries, so that their task decorator and header filters come first.
@ConditionalOnBean(RosterClient.class)
@Conditional(RosterLaneAutoConfiguration.EnabledOrEdge.class)
@Import(OutgoingMarks.class)
public final class RosterLaneAutoConfiguration {
    static final String GATEWAY_MVC = "org.springframework.cloud.gateway.server.mvc.filter.HttpHeadersFilter";

    @Bean
    IncomingMarks rosterIncomingMarks(ApplicationContext context) {
        Environment environment = context.getEnvironment();
        RosterLaneProperties properties = RosterLaneProperties.of(environment);
        if (properties.enabled() && !context.containsBean("rosterLanePropagation")) {
            throw new RosterSetupException(
                    "roster.lanes.enabled is true, but Micrometer Context Propagation is missing.",
                    "Add the dependency io.micrometer:context-propagation.");
        }
        return new IncomingMarks(isEdge(environment, context.getClassLoader()), properties.header());
    }

    private static boolean isEdge(Environment environment, @Nullable ClassLoader loader) {
        return environment.getProperty("roster.lanes.edge", Boolean.class,
                ClassUtils.isPresent("org.springframework.cloud.gateway.filter.GlobalFilter", loader)
                        || ClassUtils.isPresent(GATEWAY_MVC, loader));
    }

    static final class EnabledOrEdge implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return context.getEnvironment().getProperty("roster.lanes.enabled", Boolean.class, false)
                    || isEdge(context.getEnvironment(), context.getClassLoader());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    static class Servlet {
        @Bean
        LaneServletFilter rosterLaneServletFilter(IncomingMarks marks) {
            return new LaneServletFilter(marks);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    static class Reactive {
        @Bean
        static HttpHandlerPostProcessor rosterLaneHandlerDecorator(ConfigurableListableBeanFactory beans,
                ObjectProvider<IncomingMarks> marks) {
            return new HttpHandlerPostProcessor(beans, handler -> new LaneHttpHandler(marks.getObject(), handler));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({ServerBuilder.class, ServerBuilderCustomizer.class})
    static class Grpc {
        /** The server's own interceptors run before those of a service, where tracers read baggage. */
        @Bean
        <T extends ServerBuilder<T>> ServerBuilderCustomizer<T> rosterLaneGrpcCustomizer(IncomingMarks marks) {
            return builder -> builder.intercept(new GrpcMarks(marks));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBooleanProperty("roster.lanes.enabled")
    @ConditionalOnClass(ContextRegistry.class)
    static class Propagation {
        @Bean
        SmartInitializingSingleton rosterLanePropagation(ApplicationContext context) {
            return () -> {
                ContextRegistry.getInstance().registerThreadLocalAccessor(Lane.KEY, Lane.CURRENT);
                if (!context.getEnvironment().containsProperty("spring.reactor.context-propagation")
                        && ClassUtils.isPresent("reactor.core.publisher.Hooks", context.getClassLoader())) {
                    Hooks.enableAutomaticContextPropagation();
                }
            };
        }

        @Bean
        static LaneCircuitBreakers rosterLaneCircuitBreakers() {
            return new LaneCircuitBreakers();
        }

        /** Spring Boot 3.5 applies no decorator at all if there are two. */
        @Bean
        @ConditionalOnMissingBean
        TaskDecorator rosterLaneTaskDecorator() {
            return new ContextPropagatingTaskDecorator();
        }
    }
}
