package dev.roster.server.doctor;

import dev.roster.server.settings.MemberCapacity;
import dev.roster.server.settings.ProtocolProperties;
import dev.roster.server.settings.RosterProperties;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.ssl.PropertiesSslBundle;
import org.springframework.boot.autoconfigure.ssl.SslProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.web.server.Ssl;

/**
 * What the checks need of the settings.
 *
 * @param web where API and console are served
 * @param management where Actuator is, if it has a port of its own
 * @param maxConnections the configured limit of the HTTP port, null if there is none
 */
record ServerSettings(RosterProperties roster, ProtocolProperties protocols, Listener web,
        Optional<Listener> management, @Nullable Integer maxConnections, SslProperties bundles) {

    /**
     * An HTTP port.
     *
     * @param prefix the prefix of its properties
     * @param address null for all interfaces
     * @param port 0 for any free port, negative for none
     */
    record Listener(String prefix, @Nullable InetAddress address, int port, @Nullable Ssl ssl) {

        private static Listener of(Binder binder, String prefix) {
            return new Listener(prefix, binder.bind(prefix + ".address", InetAddress.class).orElse(null),
                    binder.bind(prefix + ".port", Integer.class).orElseGet(() -> -1),
                    binder.bind(prefix + ".ssl", Ssl.class).orElse(null));
        }
    }

    static ServerSettings of(Binder binder) {
        ProtocolProperties protocols = binder.bindOrCreate("roster.protocol", ProtocolProperties.class);
        // Rejects an unknown protocol, as the server does.
        var _ = protocols.protocols();
        Listener web = Listener.of(binder, "server");
        return new ServerSettings(binder.bindOrCreate("roster", RosterProperties.class), protocols, web,
                Optional.of(Listener.of(binder, "management.server"))
                        .filter(own -> own.port() == 0 || (own.port() > 0 && own.port() != web.port())),
                binder.bind(MemberCapacity.CONNECTIONS, Integer.class).orElse(null),
                binder.bindOrCreate("spring.ssl", SslProperties.class));
    }

    Path dataDirectory() {
        return roster.dataDir().toAbsolutePath().normalize();
    }

    SslBundles sslBundles() {
        DefaultSslBundleRegistry registry = new DefaultSslBundleRegistry();
        bundles.getBundle().getPem()
                .forEach((name, pem) -> registry.registerBundle(name, PropertiesSslBundle.get(pem)));
        bundles.getBundle().getJks()
                .forEach((name, jks) -> registry.registerBundle(name, PropertiesSslBundle.get(jks)));
        return registry;
    }
}
