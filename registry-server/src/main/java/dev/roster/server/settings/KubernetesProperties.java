package dev.roster.server.settings;

import dev.roster.server.identity.ApplicationRule;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Applications that show the token of their service account in Kubernetes.
 *
 * @param issuer Issuer URL of service account tokens, also used to discover signing keys. Setting it enables Kubernetes
 *     authentication.
 * @param audience Accepted token audiences; one must match.
 * @param name What the cluster is called in the audit log and in metrics.
 * @param applications Maps Kubernetes service accounts to applications, each as
 *     {@code NAMESPACE/ACCOUNT=NAMESPACE:APPLICATION}; {@code shop/*=prod:*} maps all accounts of a namespace. The
 *     first match wins.
 * @param secretNamespaces Namespaces of Roster whose secrets these applications may read, each those of its own.
 * @param keysUri JWKS URL that overrides the one that the cluster publishes.
 * @param sslBundle SSL bundle with the truststore for these addresses; by default the JDK's truststore.
 * @param tokenFile File with the token that members use to fetch the signing keys.
 */
@ConfigurationProperties("roster.security.kubernetes")
public record KubernetesProperties(@Nullable URI issuer, @DefaultValue("roster") List<String> audience,
        @DefaultValue("kubernetes") String name, @DefaultValue List<ApplicationRule> applications,
        @DefaultValue List<String> secretNamespaces, @Nullable URI keysUri, @Nullable String sslBundle,
        @Nullable Path tokenFile) {

    public KubernetesProperties {
        audience = List.copyOf(audience);
        applications = List.copyOf(applications);
        secretNamespaces = List.copyOf(secretNamespaces);
    }
}
