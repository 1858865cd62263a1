package dev.roster.server.boot;

import dev.roster.console.gateway.ServerLink;
import dev.roster.server.argument.AddressRange;
import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.cpu.FairCpuExecutor;
import dev.roster.server.jetty.BodyRateLimit;
import dev.roster.server.jetty.ConnectionReserve;
import dev.roster.server.jetty.InnerHttpClient;
import dev.roster.server.jetty.JettyProblems;
import dev.roster.server.jetty.KeepAliveLimit;
import dev.roster.server.jetty.ShortcutHandler;
import dev.roster.server.jetty.StreamHandover;
import dev.roster.server.jetty.TrustedProxies;
import dev.roster.server.settings.DataDirectory;
import dev.roster.server.settings.HttpProperties;
import dev.roster.server.settings.MemberCapacity;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.tracing.Commits;
import dev.roster.server.tracing.TracedRequests;
import dev.roster.server.web.ApiSecurity;
import dev.roster.server.web.ProblemWriter;
import dev.roster.server.web.Shortcuts;
import dev.roster.server.web.StrictJson;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.eclipse.jetty.ee11.webapp.WebAppContext;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.ServerConnector;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jackson.autoconfigure.JsonFactoryBuilderCustomizer;
import org.springframework.boot.jackson.autoconfigure.JsonMapperBuilderCustomizer;
import org.springframework.boot.jetty.ConfigurableJettyWebServerFactory;
import org.springframework.boot.jetty.autoconfigure.JettyServerProperties;
import org.springframework.boot.jetty.servlet.JettyServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/** Configures Jetty and Jackson. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(HttpProperties.class)
class WebConfiguration {

    /**
     * The accept backlog, capped by the system (Linux: net.core.somaxconn). With the JDK's 50, some of a thousand
     * simultaneous connections are dropped and retried only after a second.
     */
    private static final int ACCEPT_QUEUE = 4096;

    /** Spring Boot's properties that switch its own handling of forwarded headers on. */
    private static final List<String> FORWARDING = List.of("server.forward-headers-strategy",
            "server.request.header.forwarded.strategy");

    @Bean
    FairCpuExecutor heavyWork(RosterProperties properties, MeterRegistry meters) {
        return new FairCpuExecutor(properties.work().limits(), meters);
    }

    @Bean
    JsonFactoryBuilderCustomizer strictParser() {
        return StrictJson::configure;
    }

    @Bean
    JsonMapperBuilderCustomizer strictMapper() {
        return StrictJson::configure;
    }

    @Bean
    WebServerFactoryCustomizer<ConfigurableJettyWebServerFactory> manyConnections() {
        return factory -> factory.addServerCustomizers(server -> {
            for (Connector connector : server.getConnectors()) {
                if (connector instanceof ServerConnector network) {
                    network.setAcceptQueueSize(ACCEPT_QUEUE);
                    // The cache takes 100 KB for each connection, from its second request on.
                    network.getConnectionFactory(HttpConnectionFactory.class).getHttpConfiguration()
                            .setHeaderCacheSize(0);
                }
            }
        });
    }

    /** Runs before Spring Boot applies its properties, which it also does for a separate management port. */
    @Bean
    @Order(Ordered.HIGHEST_PRECEDENCE)
    WebServerFactoryCustomizer<ConfigurableJettyWebServerFactory> connectionLimit(JettyServerProperties jetty,
            MemberCapacity capacity) {
        return factory -> {
            jetty.setMaxConnections(capacity.connections());
            factory.addServerCustomizers(server -> {
                for (Connector connector : server.getConnectors()) {
                    if (connector instanceof ServerConnector network && capacity.connections() > 0) {
                        network.getConnectionFactory(HttpConnectionFactory.class).getHttpConfiguration()
                                .addCustomizer(new KeepAliveLimit(capacity.connections()));
                        network.addEventListener(new ConnectionReserve(capacity.connections()));
                    }
                }
            });
        };
    }

    @Bean
    WebServerFactoryCustomizer<ConfigurableJettyWebServerFactory> trustedProxies(HttpProperties http,
            Environment environment) {
        List<AddressRange> proxies = http.proxyRanges();
        if (proxies.isEmpty()) {
            return _ -> {};
        }
        for (String property : FORWARDING) {
            String strategy = environment.getProperty(property, "none");
            if (!strategy.equalsIgnoreCase("none")) {
                throw new StartRefusedException("roster.http.trusted-proxies is set, but " + property + " is "
                        + strategy + ", which trusts every caller.", "Remove one of them.");
            }
        }
        return factory -> factory.addServerCustomizers(server -> {
            for (Connector connector : server.getConnectors()) {
                if (connector instanceof ServerConnector network) {
                    // HTTP/1.1 and HTTP/2 share this configuration.
                    network.getConnectionFactory(HttpConnectionFactory.class).getHttpConfiguration()
                            .addCustomizer(new TrustedProxies(
                                    address -> proxies.stream().anyMatch(range -> range.contains(address))));
                }
            }
        });
    }

    /** By default Spring Boot and Jetty create temporary folders, which outlive a killed process. */
    @Bean
    WebServerFactoryCustomizer<JettyServletWebServerFactory> jettyFolders(DataDirectory data) {
        return factory -> {
            factory.setDocumentRoot(data.scratch("documents").toFile());
            factory.addServerCustomizers(server -> server.getDescendants(WebAppContext.class)
                    .forEach(context -> context.setTempDirectory(data.scratch("jetty").toFile())));
        };
    }

    @Bean
    InnerHttpClient innerHttpClient() {
        return new InnerHttpClient();
    }

    /** This host name is also served without security; the requests never leave the process. */
    @Bean
    ServerLink.Own consoleLink(InnerHttpClient client, ServerProperties server) {
        String path = server.getServlet().getContextPath();
        return new ServerLink.Own(URI.create("http://127.0.0.1" + (path == null ? "" : path)), client);
    }

    @Bean
    WebServerFactoryCustomizer<ConfigurableJettyWebServerFactory> innerConnector(InnerHttpClient client) {
        return factory -> factory.addServerCustomizers(client::enter);
    }

    @Bean
    WebServerFactoryCustomizer<ConfigurableJettyWebServerFactory> jettyProblems(ProblemWriter problems) {
        return factory -> factory
                .addServerCustomizers(server -> server.setErrorHandler(new JettyProblems(problems)));
    }

    /** Writes take no shortcut below a context path, or if a filter reads forwarded headers. */
    @Bean
    WebServerFactoryCustomizer<ConfigurableJettyWebServerFactory> jettyHandlers(ObjectProvider<Shortcuts> shortcuts,
            ObjectProvider<MeterRegistry> meters, RosterProperties properties, ServerProperties settings,
            Environment environment, Optional<Commits> traced) {
        boolean isPlain = !StringUtils.hasText(settings.getServlet().getContextPath())
                && FORWARDING.stream().map(environment::getProperty).noneMatch("framework"::equalsIgnoreCase);
        Predicate<String> servedHost = properties.security().enabled() ? _ -> true : ApiSecurity.localNames()::contains;
        return factory -> factory.addServerCustomizers(server -> {
            server.setHandler(new BodyRateLimit(
                    new ShortcutHandler(new StreamHandover(server.getHandler()),
                            SingletonSupplier.of(shortcuts::getObject),
                            SingletonSupplier.of(meters::getObject), isPlain ? servedHost : _ -> false),
                    Runtime.getRuntime().availableProcessors()));
            traced.ifPresent(commits -> server.setHandler(new TracedRequests(server.getHandler(), commits)));
        });
    }
}
