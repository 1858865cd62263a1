package dev.roster.spring.registration;

import dev.roster.client.AddressStatus;
import dev.roster.client.RegistryOperations;
import dev.roster.client.RosterClient;
import dev.roster.spring.client.ApplicationThreads;
import dev.roster.spring.client.PrivateExecutor;
import dev.roster.spring.client.ReadOnlyMode;
import dev.roster.spring.client.RosterClientAutoConfiguration;
import dev.roster.spring.client.SpringTests;
import dev.roster.spring.discovery.RosterDiscoveryProperties;
import dev.roster.spring.discovery.ServiceView;
import dev.roster.spring.health.ApplicationHealth;
import dev.roster.spring.health.ApplicationHealth.Answer;
import dev.roster.spring.health.ApplicationHealth.Result;
import dev.roster.spring.health.RosterApplicationHealthAutoConfiguration;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.context.LifecycleProperties;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.server.context.ConfigurableWebServerApplicationContext;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistrationAutoConfiguration;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistrationProperties;
import org.springframework.cloud.client.serviceregistry.RegistrationLifecycle;
import org.springframework.cloud.client.serviceregistry.ServiceRegistryAutoConfiguration;
import org.springframework.cloud.commons.util.InetUtils;
import org.springframework.cloud.commons.util.UtilAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * The service registry, and the registration of the application while it runs and is healthy. Beside another registry's
 * client, Spring Cloud's interfaces resolve to that client's beans, since Roster's are fallbacks.
 */
@AutoConfiguration(after = {RosterClientAutoConfiguration.class, RosterApplicationHealthAutoConfiguration.class,
        UtilAutoConfiguration.class, ApplicationAvailabilityAutoConfiguration.class}, before = {
                ServiceRegistryAutoConfiguration.class,
                AutoServiceRegistrationAutoConfiguration.class}, beforeName = "org.springframework.cloud.consul.serviceregistry.ConsulAutoServiceRegistrationAutoConfiguration")
@ConditionalOnBean(RosterClient.class)
@ConditionalOnBooleanProperty(name = "roster.client.enabled", matchIfMissing = true)
@ConditionalOnBooleanProperty(name = "spring.cloud.service-registry.enabled", matchIfMissing = true)
@EnableConfigurationProperties({RosterDiscoveryProperties.class, RosterInstanceReportProperties.class})
public final class RosterRegistrationAutoConfiguration {
    private static final String ACTUATOR = "org.springframework.boot.actuate.endpoint.annotation.Endpoint";
    private static final String WAR = "rosterWarDeployment";
    private static final String GRPC = "org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent";

    @Bean
    @Fallback
    @ConditionalOnMissingBean
    RosterServiceRegistry rosterServiceRegistry(RosterClient client, RosterDiscoveryProperties properties,
            Environment environment) {
        // Tests keep the clients of Eureka, Consul and Nacos from registering in this way.
        boolean testWithoutDiscovery = !environment.getProperty("spring.cloud.discovery.enabled", Boolean.class, true)
                && !environment.containsProperty("roster.discovery.register") && SpringTests.isStartingContext();
        return new RosterServiceRegistry(client, properties.drainTimeout(), InstantSource.system(),
                ReadOnlyMode.isOn(environment) || testWithoutDiscovery);
    }

    private static @Nullable WarDeployment warOf(ApplicationContext context) {
        return context.containsLocalBean(WAR) ? context.getBean(WAR, WarDeployment.class) : null;
    }

    private static MainServer serverOf(ApplicationContext context) {
        if (context instanceof ConfigurableWebServerApplicationContext || warOf(context) != null) {
            return MainServer.WEB;
        }
        return ClassUtils.isPresent(GRPC, context.getClassLoader()) && GrpcPort.isServed(context)
                ? MainServer.GRPC
                : MainServer.NONE;
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBooleanProperty(name = "spring.cloud.service-registry.auto-registration.enabled", matchIfMissing = true)
    @ConditionalOnBooleanProperty(name = "roster.discovery.register", matchIfMissing = true)
    @EnableConfigurationProperties(AutoServiceRegistrationProperties.class)
    static class Automatic {

        @Bean
        @Fallback
        @ConditionalOnMissingBean
        RosterRegistration rosterRegistration(RosterDiscoveryProperties properties, ApplicationContext context,
                RosterClient client, InetUtils network, ObjectProvider<RosterRegistrationCustomizer> customizers) {
            // Without servers any host will do, such as the loopback address of a laptop that is offline.
            List<URI> servers = ReadOnlyMode.isOn(context.getEnvironment())
                    ? List.of()
                    : client.addresses().stream().map(AddressStatus::address).toList();
            return new RegistrationFactory(properties, context.getEnvironment(), network, BuildFacts.of(context),
                    customizers.orderedStream().toList(), warOf(context))
                    .create(servers, serverOf(context));
        }

        @Bean
        @Fallback
        @ConditionalOnMissingBean(AutoServiceRegistration.class)
        RosterAutoServiceRegistration rosterAutoServiceRegistration(ApplicationContext context,
                RosterServiceRegistry registry, AutoServiceRegistrationProperties automatic,
                RosterDiscoveryProperties properties, RosterRegistration registration,
                ObjectProvider<RegistrationLifecycle<RosterRegistration>> lifecycles) {
            List<RegistrationLifecycle<RosterRegistration>> ordered = lifecycles.orderedStream().toList();
            RosterAutoServiceRegistration created = new RosterAutoServiceRegistration(context, registry, automatic,
                    properties, registration, ordered, Pause.sleeping());
            WarDeployment war = warOf(context);
            created.setAutoStartup(
                    war == null || registry.isReadOnly() || (war.tomcat() == null && registration.getPort() > 0));
            return created;
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        @ConditionalOnClass(name = ACTUATOR)
        static BeanPostProcessor rosterRegistryEndpointPostProcessor(ApplicationContext context) {
            return new RegistryEndpointPostProcessor(context);
        }

        @Configuration(proxyBeanMethods = false)
        @ConditionalOnClass(name = {GRPC, "io.grpc.Server"})
        static class Grpc {
            @Bean
            GrpcPort rosterGrpcPort(ConfigurableApplicationContext context, RosterRegistration registration,
                    RosterDiscoveryProperties properties) {
                return new GrpcPort(context, registration, properties, serverOf(context));
            }
        }

        @Configuration(proxyBeanMethods = false)
        @Conditional(WarDeployment.OnWar.class)
        static class War {
            @Bean(WAR)
            WarDeployment rosterWarDeployment(ApplicationContext context, RosterDiscoveryProperties properties) {
                return WarDeployment.of(context, properties.port(), properties.secure());
            }

            /** Null in another container, and for an application that is not to be registered. */
            @Bean(defaultCandidate = false)
            @Lazy(false)
            @Nullable
            AutoCloseable rosterTomcatLifecycle(WarDeployment war, RosterRegistration registration,
                    ObjectProvider<RosterAutoServiceRegistration> automatic, ObjectProvider<HealthDrivenStatus> health,
                    Environment environment) {
                TomcatContainer tomcat = war.tomcat();
                RosterAutoServiceRegistration own = automatic.getIfAvailable();
                if (tomcat == null || own == null || own.isAutoStartup() || registration.getPort() <= 0) {
                    return null;
                }
                Duration requestTimeout = "immediate".equalsIgnoreCase(environment.getProperty("server.shutdown"))
                        ? Duration.ZERO
                        : Binder.get(environment).bindOrCreate("spring.lifecycle", LifecycleProperties.class)
                                .getTimeoutPerShutdownPhase();
                return new TomcatLifecycle(tomcat, own, health.getIfAvailable(), requestTimeout);
            }
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBooleanProperty(name = "spring.cloud.service-registry.auto-registration.enabled", matchIfMissing = true)
    @ConditionalOnBooleanProperty(name = "roster.discovery.register", matchIfMissing = true)
    @ConditionalOnBooleanProperty(name = "roster.discovery.health.enabled", matchIfMissing = true)
    @ConditionalOnBooleanProperty(name = ReadOnlyMode.PROPERTY, havingValue = false, matchIfMissing = true)
    static class FollowingHealth {

        @Bean(defaultCandidate = false)
        PrivateExecutor<ScheduledExecutorService> rosterHealthExecutor(Environment environment) {
            return new PrivateExecutor<>(
                    Executors.newSingleThreadScheduledExecutor(ApplicationThreads.named("roster-health", environment)));
        }

        @Bean
        HealthDrivenStatus rosterHealthDrivenStatus(ObjectProvider<ApplicationAvailability> availability,
                ObjectProvider<ApplicationHealth> health, RosterServiceRegistry registry,
                RosterRegistration registration, RosterDiscoveryProperties properties,
                RosterInstanceReportProperties report, ConfigurableEnvironment environment,
                @Qualifier("rosterHealthExecutor") PrivateExecutor<ScheduledExecutorService> thread,
                ApplicationContext context) {
            ApplicationAvailability readiness = availability.getIfAvailable();
            boolean registers = properties.port() != null || serverOf(context) != MainServer.NONE;
            if (registers && health.getIfAvailable() == null
                    && ClassUtils.isPresent(ACTUATOR, context.getClassLoader())) {
                LoggerFactory.getLogger(HealthDrivenStatus.class).warn(
                        "Actuator's health endpoint is not available, so the instance stays in discovery when a health"
                                + " indicator fails. Add health to management.endpoints.web.exposure.include");
            }
            ApplicationHealth further = health.getIfAvailable(() -> () -> Answer.SERVING);
            Supplier<Result> whole = () -> readiness == null
                    || readiness.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC
                            ? further.check()
                            : new Result(Answer.NOT_READY, null);
            return new HealthDrivenStatus(whole, new HealthReasons(environment, report.healthReasons()), registry,
                    registration, properties.health(), thread.executor(), context);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBooleanProperty(name = "spring.cloud.service-registry.auto-registration.enabled", matchIfMissing = true)
    @ConditionalOnBooleanProperty(name = "roster.discovery.register", matchIfMissing = true)
    @ConditionalOnBooleanProperty(name = "roster.discovery.report.enabled", matchIfMissing = true)
    @ConditionalOnBooleanProperty(name = ReadOnlyMode.PROPERTY, havingValue = false, matchIfMissing = true)
    static class Reporting {

        @Bean(defaultCandidate = false)
        PrivateExecutor<ScheduledExecutorService> rosterReportExecutor(Environment environment) {
            return new PrivateExecutor<>(
                    Executors.newSingleThreadScheduledExecutor(ApplicationThreads.named("roster-report", environment)));
        }

        @Bean
        InstanceReporter rosterInstanceReporter(RosterClient client, RosterServiceRegistry registry,
                RosterRegistration registration, ObjectProvider<HealthDrivenStatus> health,
                ObjectProvider<ServiceView> services, ObjectProvider<InstanceImportsSource> imports,
                @Qualifier("rosterReportExecutor") PrivateExecutor<ScheduledExecutorService> thread) {
            RegistryOperations operations = client.retryingFor(Duration.ZERO).registry();
            return new InstanceReporter(
                    new ReportSources(health.getIfUnique(), services.getIfUnique(), imports.getIfUnique())::collect,
                    () -> registry.find(registration).map(ManagedInstance::listing).orElse(null),
                    report -> operations.report(registration.getServiceId(), registration.getInstanceId(), report),
                    thread.executor(), System::nanoTime);
        }
    }
}
