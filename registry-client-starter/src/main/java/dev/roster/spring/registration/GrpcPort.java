package dev.roster.spring.registration;

import dev.roster.spring.discovery.InstanceMetadata;
import dev.roster.spring.discovery.RosterDiscoveryProperties;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.grpc.server.GrpcServerFactory;
import org.springframework.grpc.server.InProcessGrpcServerFactory;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycle;
import org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent;

/** Adds the port of Spring gRPC's server to the registration, and keeps that server running until the drain has ended. */
final class GrpcPort implements ApplicationListener<GrpcServerStartedEvent>, SmartInitializingSingleton {
    private static final String NAMED_PORT = InstanceMetadata.PORT_PREFIX + "grpc";

    private final ConfigurableApplicationContext context;
    private final RosterRegistration registration;
    private final boolean isMainPort;
    private final boolean setsAlias;

    /** Wins over the port that the server listens on, as behind a port mapping. */
    private final @Nullable Integer configured;

    GrpcPort(ConfigurableApplicationContext context, RosterRegistration registration,
            RosterDiscoveryProperties properties, MainServer server) {
        this.context = context;
        this.registration = registration;
        boolean alone = server != MainServer.WEB;
        this.isMainPort = alone && properties.port() == null;
        String alias = registration.getMetadata().get(InstanceMetadata.GRPC_PORT);
        this.setsAlias = alias == null;
        Integer named = InstanceMetadata.port(registration.getMetadata().getOrDefault(NAMED_PORT, alias));
        this.configured = named == null && alone ? properties.port() : named;
    }

    /** Returns whether the application has a gRPC server that other processes can call. */
    static boolean isServed(ApplicationContext context) {
        int all = context.getBeanNamesForType(GrpcServerFactory.class, false, false).length;
        return all > context.getBeanNamesForType(InProcessGrpcServerFactory.class, false, false).length;
    }

    /** The server and the registration both have the last phase, in which only a dependency gives an order. */
    @Override
    public void afterSingletonsInstantiated() {
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        for (String server : beans.getBeanNamesForType(GrpcServerLifecycle.class, false, false)) {
            for (String dependent : beans.getBeanNamesForType(RosterAutoServiceRegistration.class, false, false)) {
                beans.registerDependentBean(server, dependent);
            }
        }
    }

    @Override
    public void onApplicationEvent(GrpcServerStartedEvent event) {
        if (event.getPort() <= 0) {
            // In-process, or on a domain socket.
            return;
        }
        int port = Objects.requireNonNullElse(configured, event.getPort());
        if (isMainPort) {
            registration.initializePort(port);
        }
        registration.setMetadata(NAMED_PORT, String.valueOf(port));
        if (setsAlias) {
            registration.setMetadata(InstanceMetadata.GRPC_PORT, String.valueOf(port));
        }
    }
}
