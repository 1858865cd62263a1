package dev.roster.server.boot;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.cluster.bootstrap.UrlDiscovery;
import dev.roster.server.settings.DiscoveryProperties;
import javax.net.ssl.SSLContext;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Cluster bootstrap by a discovery URL. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(DiscoveryProperties.class)
class DiscoveryConfiguration {

    @Bean
    UrlDiscovery urlDiscovery(DiscoveryProperties settings, SslBundles bundles) {
        return new UrlDiscovery(settings, name -> tls(bundles, name), System::nanoTime, Thread::sleep);
    }

    private static SSLContext tls(SslBundles bundles, String name) {
        try {
            return bundles.getBundle(name).createSslContext();
        } catch (NoSuchSslBundleException e) {
            throw new StartRefusedException(
                    "roster.cluster.discovery.ssl-bundle is '" + name + "', but there is no such bundle.",
                    "Define it, as by spring.ssl.bundle.pem." + name + ".truststore.certificate=file:ca.crt.");
        }
    }
}
