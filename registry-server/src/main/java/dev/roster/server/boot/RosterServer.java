package dev.roster.server.boot;

import dev.roster.cli.command.Terminal;
import dev.roster.server.cli.OperatorCommand;
import dev.roster.server.lifecycle.AsyncLog;
import dev.roster.server.lifecycle.CarrierWatchdog;
import dev.roster.server.lifecycle.DnsCache;
import dev.roster.server.lifecycle.JsonLogs;
import dev.roster.server.lifecycle.ProtectedMode;
import dev.roster.server.lifecycle.StartupMemoryTrim;
import dev.roster.server.lifecycle.StopDelay;
import dev.roster.server.settings.CertificateProperties;
import dev.roster.server.settings.KubernetesProperties;
import dev.roster.server.settings.LdapProperties;
import dev.roster.server.settings.OidcProperties;
import dev.roster.server.settings.ProtocolProperties;
import dev.roster.server.settings.RosterProperties;
import java.lang.management.ManagementFactory;
import java.util.Locale;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.security.autoconfigure.UserDetailsServiceAutoConfiguration;

/**
 * The server. Its settings come from {@code roster.yaml} (in the working directory or its {@code config} folder), the
 * environment and the command line. The file is not {@code application.yaml}, so that a server embedded in an
 * application's test never reads the application's settings.
 */
@SpringBootApplication(scanBasePackages = {"dev.roster.server.boot", "dev.roster.server.web",
        "dev.roster.server.api"}, exclude = UserDetailsServiceAutoConfiguration.class, proxyBeanMethods = false)
@EnableConfigurationProperties({RosterProperties.class, OidcProperties.class,
        KubernetesProperties.class, LdapProperties.class, CertificateProperties.class, ProtocolProperties.class})
public class RosterServer {

    /** Runs the server, or the {@link OperatorCommand} or agent that the first argument names. */
    public static void main(String[] args) {
        if (OperatorCommand.isNamedBy(args)) {
            // Commands print their own output, so the Raft engine's log is suppressed.
            LoggingSystem.get(RosterServer.class.getClassLoader()).beforeInitialize();
            System.exit(new OperatorCommand(Terminal.system(), ProtectedMode::check).run(args));
        }
        CarrierWatchdog.start();
        if (AgentProgram.isNamedBy(args)) {
            AgentProgram.launch(args);
            return;
        }
        DnsCache.shorten();
        Thread.ofPlatform().daemon().name("roster-preload").start(RosterServer::preload);
        builder().listeners(new JsonLogs(), new AsyncLog(), new SpringAot()).run(args);
        StartupMemoryTrim.dropSoon();
    }

    /** Initializes slow parts of the JDK that Spring, Jetty and Atomix need later. */
    private static void preload() {
        var _ = Locale.getAvailableLocales();
        ManagementFactory.getPlatformMBeanServer();
    }

    /** Returns a builder for programs that embed the server and add settings. */
    public static SpringApplicationBuilder builder() {
        return new SpringApplicationBuilder(RosterServer.class).properties("spring.config.name=roster")
                .listeners(new StopDelay());
    }
}
