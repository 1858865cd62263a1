package dev.roster.server.settings;

import dev.roster.server.identity.ApplicationRule;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Applications that show a certificate of their own. The server has to ask for it ({@code server.ssl.client-auth}).
 *
 * @param applications Maps client certificates (mTLS) to applications, each as {@code NAME=NAMESPACE:APPLICATION}, such
 *     as {@code orders.example.org=shop:orders}. The name is a subject alternative name, or the common name if there is
 *     none; {@code spiffe://example.org/shop/*=shop:*} matches a prefix. The first match wins.
 * @param secretNamespaces Namespaces whose secrets these applications may read, each those of its own.
 */
@ConfigurationProperties("roster.security.certificate")
public record CertificateProperties(@DefaultValue List<ApplicationRule> applications,
        @DefaultValue List<String> secretNamespaces) {

    public CertificateProperties {
        applications = List.copyOf(applications);
        secretNamespaces = List.copyOf(secretNamespaces);
    }
}
