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
 * @param issuer What the cluster calls itself in its tokens, which is also where it is asked for its keys. Without, there is none.
 * @param audience For whom tokens have to be; one of them is enough.
 * @param name What the cluster is called in the audit log and in metrics.
 * @param applications Which applications service accounts are, each as {@code NAMESPACE/ACCOUNT=NAMESPACE:APPLICATION}, first that of
 *     Kubernetes, then that of Roster; {@code shop/*=prod:*} for all accounts of a namespace. The first that fits counts.
 * @param secretNamespaces Namespaces of Roster whose secrets these applications may read, each those of its own.
 * @param keysUri Where the keys are, when they are not where the cluster says.
 * @param sslBundle SSL bundle that says whom members trust at these addresses; by default whom the JDK trusts.
 * @param tokenFile File with the token that members show when they ask for the keys.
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
