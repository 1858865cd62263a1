package dev.roster.server.boot;

import dev.roster.server.job.Job;
import dev.roster.server.trust.ServerCertificate;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.time.InstantSource;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementServerProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jetty.JettyWebServer;
import org.springframework.boot.jetty.servlet.JettyServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The server's TLS certificate, and that of a separate management port ({@code management.server}). */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ManagementServerProperties.class)
class CertificateConfiguration {

    @Bean
    ServerCertificate serverCertificate() {
        return new ServerCertificate("server.ssl", "clients");
    }

    @Bean
    ServerCertificate managementCertificate() {
        return new ServerCertificate("management.server.ssl", "management");
    }

    /** Runs after Spring Boot has applied the settings to the factory. */
    @Bean
    WebServerFactoryCustomizer<JettyServletWebServerFactory> certificateReader(ServerCertificate serverCertificate,
            ServerCertificate managementCertificate, ManagementServerProperties management) {
        return factory -> {
            serverCertificate.read(factory.getSsl(), factory.getSslBundles());
            managementCertificate.read(management.getSsl(), factory.getSslBundles());
        };
    }

    /** The management port has its own web server, which uses the main certificate unless it has its own. */
    @Bean
    ApplicationListener<WebServerInitializedEvent> certificateKeeper(ServerCertificate serverCertificate,
            ServerCertificate managementCertificate, ManagementServerProperties management) {
        return event -> {
            boolean own = "management".equals(event.getApplicationContext().getServerNamespace())
                    && management.getSsl() != null;
            if (event.getWebServer() instanceof JettyWebServer jetty) {
                (own ? managementCertificate : serverCertificate).keep(jetty.getServer());
                acceptAnyHost(jetty.getServer());
            }
        };
    }

    /**
     * Jetty rejects a {@code Host} that the certificate does not name, to keep virtual hosts apart. Roster has none, and
     * the kubelet, Prometheus and proxies send the pod's address or a public name.
     */
    private static void acceptAnyHost(Server server) {
        for (Connector connector : server.getConnectors()) {
            HttpConnectionFactory http = connector.getConnectionFactory(HttpConnectionFactory.class);
            SecureRequestCustomizer secure = http == null
                    ? null
                    : http.getHttpConfiguration().getCustomizer(SecureRequestCustomizer.class);
            if (secure != null) {
                secure.setSniHostCheck(false);
            }
        }
    }

    /** Bound after all beans and the web server exist. */
    @Bean
    MeterBinder certificateMetrics(ServerCertificate serverCertificate, ServerCertificate managementCertificate) {
        // TLS goes by the machine's clock, not the cluster's.
        InstantSource clock = InstantSource.system();
        return meters -> {
            serverCertificate.measure(clock, meters);
            managementCertificate.measure(clock, meters);
        };
    }

    @Bean
    @Nullable
    Job certificateJob(ServerCertificate serverCertificate, ServerCertificate managementCertificate,
            ServerProperties server, ManagementServerProperties management) {
        if (server.getSsl() == null && management.getSsl() == null) {
            return null;
        }
        return Job.every("certificate-reload", Duration.ofSeconds(10), () -> {
            serverCertificate.look();
            managementCertificate.look();
        });
    }
}
