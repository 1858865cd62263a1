package dev.roster.server.identity;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.ApplicationName;
import dev.roster.server.security.ExternalIdentity;
import dev.roster.server.security.ExternalIdentity.Workload;
import dev.roster.server.security.SecretsRight;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Maps the tokens of Kubernetes service accounts.
 *
 * @param applications rules that map accounts to applications; the first match wins
 * @param secrets namespaces whose applications may read the secrets there
 */
public record WorkloadTokens(List<ApplicationRule> applications, Set<NamespaceName> secrets) implements Subject {
    private static final String SERVICE_ACCOUNT = "system:serviceaccount:";

    public WorkloadTokens {
        applications = List.copyOf(applications);
        secrets = Set.copyOf(secrets);
    }

    @Override
    public ExternalIdentity of(String provider, SignedToken token) {
        String subject = Objects.requireNonNullElse(token.claims().getSubject(), "");
        if (!subject.startsWith(SERVICE_ACCOUNT) || token.pairedAccessToken() != null) {
            throw new IllegalArgumentException("it does not belong to a service account");
        }
        String account = subject.substring(SERVICE_ACCOUNT.length()).replace(':', '/');
        ApplicationName application = applications.stream().flatMap(rule -> rule.find(account).stream()).findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "no application is set for the service account " + account));
        return new Workload(provider, application, secretsOf(application, secrets), token.end());
    }

    /** Returns the right to read the secrets of the application's namespace, if that namespace is listed. */
    static SecretsRight secretsOf(ApplicationName application, Set<NamespaceName> secrets) {
        return secrets.contains(application.namespace())
                ? SecretsRight.of(Set.of(application.namespace()))
                : SecretsRight.NONE;
    }
}
