package dev.roster.server.identity;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.Credentials;
import dev.roster.server.security.ExternalIdentity;
import dev.roster.server.security.ExternalIdentity.Workload;
import dev.roster.server.security.Provider;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

/** Identifies applications by their TLS client certificates, which the server has verified. Thread-safe. */
public final class CertificateProvider implements Provider {
    private static final String NAME = "certificate";

    /** Kinds of subject alternative names (RFC 5280): mail address, DNS name, URI. */
    private static final Set<Integer> KINDS = Set.of(1, 2, 6);

    private final List<ApplicationRule> applications;
    private final Set<NamespaceName> secrets;

    /**
     * Creates the provider.
     *
     * @param applications rules that map names to applications; the first match wins
     * @param secrets namespaces whose applications may read the secrets there
     */
    public CertificateProvider(List<ApplicationRule> applications, Set<NamespaceName> secrets) {
        this.applications = List.copyOf(applications);
        this.secrets = Set.copyOf(secrets);
    }

    @Override
    public String describe() {
        return NAME;
    }

    @Override
    public Optional<ExternalIdentity> identify(Credentials credentials) {
        return known(credentials);
    }

    @Override
    public Optional<ExternalIdentity> known(Credentials credentials) {
        if (!(credentials instanceof Credentials.Certificate shown)) {
            return Optional.empty();
        }
        List<String> names = names(shown.certificate());
        return applications.stream().flatMap(rule -> names.stream().flatMap(name -> rule.find(name).stream()))
                .findFirst().map(application -> new Workload(NAME, application,
                        WorkloadTokens.secretsOf(application, secrets), shown.certificate().getNotAfter().toInstant()));
    }

    /** Prefers subject alternative names, since CAs do not always validate the common name beside them. */
    private static List<String> names(X509Certificate certificate) {
        try {
            Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
            if (alternatives != null && !alternatives.isEmpty()) {
                return alternatives.stream().filter(name -> KINDS.contains(name.getFirst()))
                        .map(name -> name.get(1).toString()).toList();
            }
            return new LdapName(certificate.getSubjectX500Principal().getName()).getRdns().stream()
                    .filter(part -> part.getType().equalsIgnoreCase("CN")).map(part -> part.getValue().toString())
                    .toList();
        } catch (CertificateParsingException | InvalidNameException e) {
            return List.of();
        }
    }
}
