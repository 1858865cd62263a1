package dev.roster.spring.registration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.spring.testing.Applications;
import dev.roster.spring.testing.FakeRoster;
import io.grpc.netty.NettyServerBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DeferredImportSelector;
import org.springframework.context.annotation.Import;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.grpc.server.NettyGrpcServerFactory;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycle;
import org.springframework.grpc.server.lifecycle.GrpcServerShutdownEvent;
import org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent;

class GrpcPortTest {

    @RegisterExtension
    final Applications applications = new Applications().with("spring.cloud.gateway.server.webflux.enabled", "false");

    private final FakeRoster roster = applications.roster();

    /** Spring gRPC's server, as Spring Boot's starter declares it. */
    @Configuration(proxyBeanMethods = false)
    static class Server {
        @Bean
        NettyGrpcServerFactory factory() {
            return new NettyGrpcServerFactory("127.0.0.1:0", List.of(), null, null, null);
        }

        @Bean
        GrpcServerLifecycle lifecycle(NettyGrpcServerFactory factory, ApplicationEventPublisher events) {
            return new GrpcServerLifecycle(factory, Duration.ofSeconds(30), events);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import(Server.class)
    static class ServerFirst {}

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import(ServerLast.AfterAutoConfigurations.class)
    static class ServerLast {
        static class AfterAutoConfigurations implements DeferredImportSelector {
            @Override
            public String[] selectImports(AnnotationMetadata importing) {
                return new String[]{Server.class.getName()};
            }
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class WithoutServer {}

    @ParameterizedTest
    @ValueSource(classes = {ServerFirst.class, ServerLast.class})
    void anApplicationWithoutWebServerIsRegisteredOnlyWhileItsGrpcServerRuns(Class<?> order) {
        ConfigurableApplicationContext context = applications.run(WebApplicationType.NONE, order);
        int port = context.getBean(GrpcServerLifecycle.class).getPort();

        await().atMost(Duration.ofSeconds(60)).until(() -> roster.instances("orders"),
                List.of("127.0.0.1:" + port)::equals);
        assertThat(context.getBean(RosterRegistration.class).toRequest().ports()).isEqualTo(Map.of("grpc", port));
        assertThat(context.getBean(RosterRegistration.class).getMetadata()).containsEntry("gRPC_port", "" + port);

        List<List<String>> atShutdown = new CopyOnWriteArrayList<>();
        context.addApplicationListener(new ApplicationListener<GrpcServerShutdownEvent>() {
            @Override
            public void onApplicationEvent(GrpcServerShutdownEvent event) {
                atShutdown.add(roster.instances("orders"));
            }
        });
        context.close();
        assertThat(atShutdown).containsExactly(List.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"port", "ports.grpc"})
    void aMappedPortWins(String property) {
        RosterRegistration registration = applications
                .run(WebApplicationType.NONE, ServerFirst.class, "--roster.discovery." + property + "=19090")
                .getBean(RosterRegistration.class);

        assertThat(registration.getPort()).isEqualTo(19090);
        assertThat(registration.getMetadata()).containsEntry("port.grpc", "19090").containsEntry("gRPC_port", "19090");
    }

    @Test
    void aServerWithoutAPortIsNotRegistered() {
        ConfigurableApplicationContext context = applications.run(WebApplicationType.NONE, WithoutServer.class);

        // An in-process server reports this port.
        context.publishEvent(
                new GrpcServerStartedEvent(new GrpcServerLifecycle(new Server().factory(), Duration.ZERO, context),
                        NettyServerBuilder.forPort(0).build(), "in-process", -1));

        assertThat(context.getBean(RosterRegistration.class).getPort()).isZero();
        assertThat(context.getBean(RosterRegistration.class).getMetadata()).doesNotContainKeys("port.grpc",
                "gRPC_port");
        assertThat(context.getBean(RosterServiceRegistry.class).states()).isEmpty();
        assertThat(context.containsBean("rosterServedReports")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"10.0.0.1,10.0.0.1", "10.0.0.1:9090,10.0.0.1", "fd00::1,fd00::1", "[fd00::1]:9090,[fd00::1]",
            "*:9090,''",
            "unix:/run/grpc,''"})
    void theHostIsThatOfTheServersAddress(String address, String host) {
        assertThat(MainServer.GRPC.hostOf(address)).isEqualTo(host);
    }
}
