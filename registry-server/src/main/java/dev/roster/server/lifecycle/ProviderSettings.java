package dev.roster.server.lifecycle;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.identity.Issuer;
import dev.roster.server.settings.CertificateProperties;
import dev.roster.server.settings.KubernetesProperties;
import dev.roster.server.settings.LdapProperties;
import dev.roster.server.settings.OidcProperties;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Validates the identity providers' settings at the start, so that users do not find the errors at sign-in. */
final class ProviderSettings {
    private static final String OIDC = "roster.security.oidc";
    private static final String KUBERNETES = "roster.security.kubernetes";
    private static final String CERTIFICATE = "roster.security.certificate";
    private static final String LDAP = "roster.security.ldap";
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9.-]{0,62}");

    private final Environment environment;
    private final Set<String> names = new HashSet<>();

    private ProviderSettings(Environment environment) {
        this.environment = environment;
    }

    /** Rejects settings that would admit no user, or the wrong ones. */
    static void check(Environment environment, boolean secured) {
        ProviderSettings settings = new ProviderSettings(environment);
        Binder binder = Binder.get(environment);
        OidcProperties oidc = binder.bindOrCreate(OIDC, OidcProperties.class);
        URI people = settings.issuer(OIDC, oidc.issuer(), secured);
        if (people != null) {
            settings.checkName(OIDC, oidc.name());
            checkIssuer(OIDC, people, oidc.keysUri(), oidc.audience());
            checkPublicSecret(oidc.cli(), binder);
        }
        KubernetesProperties kubernetes = binder.bindOrCreate(KUBERNETES, KubernetesProperties.class);
        URI cluster = settings.issuer(KUBERNETES, kubernetes.issuer(), secured);
        if (cluster != null) {
            settings.checkName(KUBERNETES, kubernetes.name());
            checkIssuer(KUBERNETES, cluster, kubernetes.keysUri(), kubernetes.audience());
            checkApplications(kubernetes);
            if (cluster.equals(people)) {
                throw new StartRefusedException(KUBERNETES + ".issuer and " + OIDC + ".issuer are the same.",
                        "Name the identity provider in one and the cluster in the other.");
            }
        }
        settings.checkCertificates(binder.bindOrCreate(CERTIFICATE, CertificateProperties.class), secured);
        settings.checkDirectory(binder.bindOrCreate(LDAP, LdapProperties.class), secured);
    }

    private static void checkPublicSecret(OidcProperties.Cli cli, Binder binder) {
        String published = cli.publicClientSecret();
        if (published != null
                && published.equals(binder.bind("roster.console.oidc.client-secret", String.class).orElse(""))) {
            throw new StartRefusedException(
                    OIDC + ".cli.public-client-secret is the console's client secret, and would be published.",
                    "Register a separate public client for the command line.");
        }
    }

    private void checkDirectory(LdapProperties ldap, boolean secured) {
        if (ldap.urls().isEmpty()) {
            if (ldap.domain() != null || ldap.base() != null) {
                throw new StartRefusedException(LDAP + " is set without " + LDAP + ".urls.",
                        "Set the directory's URL, such as ldaps://ldap.example.org.");
            }
            return;
        }
        refuseWithoutSecurity(LDAP + ".urls", secured);
        checkName(LDAP, ldap.name());
        for (String url : ldap.urls()) {
            if (!isSafeDirectory(url)) {
                throw new StartRefusedException(LDAP + ".urls has " + url
                        + ": passwords would travel there in clear text, or it is not an LDAP URL.",
                        "Use an address such as ldaps://ldap.example.org (ldap:// for this machine alone).");
            }
        }
        if ((ldap.readerDn() == null) != (ldap.readerPassword() == null)) {
            throw new StartRefusedException("One of " + LDAP + ".reader-dn and reader-password is set.",
                    "Set both, or none if anybody may search.");
        }
        ldap.toSettings().check();
        if (ldap.recheckAfter().compareTo(Duration.ofSeconds(10)) < 0
                || ldap.recheckAfter().compareTo(Duration.ofHours(12)) > 0) {
            throw new StartRefusedException(LDAP + ".recheck-after is " + ldap.recheckAfter() + ".",
                    "Set it to 10s to 12h.");
        }
    }

    private static boolean isSafeDirectory(String url) {
        try {
            URI address = new URI(url);
            return "ldaps".equals(address.getScheme())
                    ? address.getHost() != null
                    : "ldap".equals(address.getScheme()) && Issuer.isSafe(new URI("http" + url.substring(4)));
        } catch (URISyntaxException e) {
            return false;
        }
    }

    private static void refuseWithoutSecurity(String property, boolean secured) {
        if (!secured) {
            throw new StartRefusedException(
                    property + " is set, but security is switched off (roster.security.enabled=false).",
                    "Remove one of them.");
        }
    }

    /** Returns the issuer, or null if there is none; its other settings are then rejected. */
    private @Nullable URI issuer(String prefix, @Nullable URI issuer, boolean secured) {
        if (issuer == null) {
            List.of("audience", "groups", "applications", "keys-uri").forEach(further -> {
                if (environment.containsProperty(prefix + "." + further)
                        || environment.containsProperty(prefix + "." + further + "[0]")) {
                    throw new StartRefusedException(
                            prefix + "." + further + " is set and " + prefix + ".issuer is not.",
                            "Set " + prefix + ".issuer, or remove the other.");
                }
            });
            return null;
        }
        refuseWithoutSecurity(prefix + ".issuer", secured);
        return issuer;
    }

    private void checkName(String prefix, String name) {
        if (!NAME.matcher(name).matches()) {
            throw new StartRefusedException(prefix + ".name is '" + name + "'.",
                    "Use 1 to 63 lower-case letters, digits, dots and hyphens, beginning with a letter or a digit.");
        }
        if (!names.add(name)) {
            throw new StartRefusedException("Two providers are called " + name + ".",
                    "Set " + prefix + ".name to another name, so that their users cannot be confused.");
        }
    }

    private static void checkIssuer(String prefix, URI issuer, @Nullable URI keys, List<String> audience) {
        checkAddress(prefix + ".issuer", issuer);
        if (keys != null) {
            checkAddress(prefix + ".keys-uri", keys);
        }
        if (audience.stream().allMatch(String::isBlank)) {
            throw new StartRefusedException(
                    prefix + ".audience is not set: tokens that are for other programs would be accepted.",
                    "Set it to what the provider writes into the claim aud of tokens for Roster, such as its client id.");
        }
    }

    private static void checkAddress(String property, URI address) {
        if (!Issuer.isSafe(address)) {
            throw new StartRefusedException(property + " is " + address
                    + ": it is not a valid URL, or lacks TLS, so an attacker on the network could forge tokens.",
                    "Use an address that begins with https:// (http:// for this machine alone).");
        }
    }

    private void checkCertificates(CertificateProperties certificates, boolean secured) {
        if (certificates.applications().isEmpty()) {
            return;
        }
        refuseWithoutSecurity(CERTIFICATE + ".applications", secured);
        String asked = environment.getProperty("server.ssl.client-auth", "none");
        if (!ProtectedMode.hasTls(environment) || asked.equalsIgnoreCase("none")) {
            throw new StartRefusedException(
                    CERTIFICATE + ".applications is set, but the server does not request client certificates.",
                    "Set server.ssl.client-auth to want, or need, beside the certificate of the server, and"
                            + " server.ssl.trust-certificate to that of the authority of your applications.");
        }
        checkNamespaces(CERTIFICATE, certificates.secretNamespaces());
    }

    private static void checkApplications(KubernetesProperties kubernetes) {
        if (kubernetes.applications().isEmpty()) {
            throw new StartRefusedException(
                    KUBERNETES + ".applications is not set: no service account is an application.",
                    "Map them to applications, such as shop/orders=prod:orders, or shop/*=prod:* for all of a namespace.");
        }
        checkNamespaces(KUBERNETES, kubernetes.secretNamespaces());
    }

    private static void checkNamespaces(String prefix, List<String> namespaces) {
        for (String namespace : namespaces) {
            try {
                var _ = new NamespaceName(namespace);
            } catch (InvalidArgumentException e) {
                throw new StartRefusedException(prefix + ".secret-namespaces has '" + namespace + "'.",
                        "Name namespaces of Roster.");
            }
        }
    }
}
