package dev.roster.server.doctor;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.config.secret.KeyWrapping;
import dev.roster.server.config.secret.MasterKeyUnavailableException;
import dev.roster.server.doctor.Finding.Level;
import dev.roster.server.doctor.ServerSettings.Listener;
import dev.roster.server.lockout.RejectedSignIns;
import dev.roster.server.secretstore.RemoteKeyWrapping;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.store.raft.MemberAddress;
import dev.roster.server.store.raft.MemberTls;
import dev.roster.server.trust.KeyProviders;
import dev.roster.server.trust.MasterKeys;
import dev.roster.server.trust.MemberTrust;
import dev.roster.server.trust.ServerCertificate;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.SecureRandom;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerSslBundle;

/** Checks certificates, join token and master key, with the same code that reads them at startup. */
final class CertificateCheck {
    static final String REPAIR_KEY_SERVICE = "Repair the service or the access to it, and avoid restarts until then (docs/operating/encryption-keys.md).";

    private static final String CHECK = "certificate";
    private static final String USABLE = "one that the server can use";

    /** The threshold of the Prometheus alert rule. */
    private static final Duration NOTICE = Duration.ofDays(7);

    private final ServerSettings settings;
    private final Instant now;
    private final SecureRandom random;

    CertificateCheck(ServerSettings settings, Instant now, SecureRandom random) {
        this.settings = settings;
        this.now = now;
        this.random = random;
    }

    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        findings.add(ofWeb(settings.web()));
        settings.management().filter(own -> own.ssl() != null).map(this::ofWeb).ifPresent(findings::add);
        findings.addAll(ofMembers());
        masterKey().ifPresent(findings::add);
        findings.addAll(keyServices());
        return findings;
    }

    private Finding ofWeb(Listener web) {
        String name = web.prefix() + ".ssl";
        Ssl ssl = web.ssl();
        if (!Ssl.isEnabled(ssl)) {
            boolean local = web.address() != null && web.address().isLoopbackAddress();
            return new Finding(local ? Level.GOOD : Level.WARNING, CHECK,
                    name + " has none, and the server listens " + (local ? "on loopback only" : "beyond this machine"),
                    "TLS beyond loopback", "Passwords and tokens travel in clear text: set " + name
                            + ", unless a proxy in front adds TLS (docs/operating/tls.md).");
        }
        try {
            SslBundles bundles = settings.sslBundles();
            new ServerCertificate(name, "clients").read(ssl, bundles);
            SslBundle bundle = WebServerSslBundle.get(ssl, bundles);
            return validity(name + " has", chains(bundle.getStores().getKeyStore(), bundle.getKey().getAlias()), now,
                    "Renew it: a running member reloads the files automatically.");
        } catch (StartRefusedException e) {
            return Finding.bad(CHECK, String.valueOf(e.getMessage()), USABLE, e.action());
        } catch (KeyStoreException | RuntimeException e) {
            // Spring Boot throws many different exceptions for unreadable files.
            return Finding.bad(CHECK, "that of " + name + " cannot be read: " + ReportText.reason(e), USABLE,
                    "Name files that the server's user may read.");
        }
    }

    private List<Finding> ofMembers() {
        RosterProperties.Cluster cluster = settings.roster().cluster();
        String check = cluster.tls() == null ? "join-token" : CHECK;
        try {
            MemberTls tls = new MemberTrust(() -> now, random, new SimpleMeterRegistry()).establish(cluster,
                    new MemberAddress(cluster.member(), "localhost", cluster.port()));
            if (tls == null) {
                return List.of();
            }
            List<X509Certificate> chain = chains(tls.identity(), null);
            if (cluster.tls() == null) {
                return List.of(Finding.good(check, "it stands for " + chain.getFirst().getIssuerX500Principal(),
                        "the same on all members"));
            }
            Finding own = validity("roster.cluster.tls has", chain, now, "Renew it, and restart the member.");
            return own.level() == Level.BAD ? List.of(own) : List.of(own, authority(chain, tls.trusted()));
        } catch (StartRefusedException e) {
            return List.of(Finding.bad(check, String.valueOf(e.getMessage()), USABLE, e.action()));
        } catch (GeneralSecurityException e) {
            return List.of(Finding.bad(check, "that of the member cannot be read: " + ReportText.reason(e), USABLE,
                    "Name PEM files in roster.cluster.tls."));
        }
    }

    private Finding authority(List<X509Certificate> chain, KeyStore trusted) throws GeneralSecurityException {
        List<X509Certificate> authorities = new ArrayList<>();
        for (String alias : Collections.list(trusted.aliases())) {
            if (trusted.getCertificate(alias) instanceof X509Certificate certificate) {
                authorities.add(certificate);
            }
        }
        List<X509Certificate> path = chain.stream().takeWhile(link -> !authorities.contains(link)).toList();
        String cure = "Renew it on all members, and restart one after the other.";
        if (path.isEmpty()) {
            return validity("roster.cluster.tls.ca has", chain.subList(0, 1), now, cure);
        }
        PKIXParameters parameters = new PKIXParameters(trusted);
        parameters.setRevocationEnabled(false);
        parameters.setDate(Date.from(now));
        try {
            CertPathValidator.getInstance("PKIX")
                    .validate(CertificateFactory.getInstance("X.509").generateCertPath(path), parameters);
        } catch (CertPathValidatorException e) {
            return Finding.bad(CHECK,
                    "roster.cluster.tls.ca does not validate this member's certificate: " + ReportText.reason(e),
                    "the authority " + path.getLast().getIssuerX500Principal(), "Add its certificate to that file.");
        }
        return validity("roster.cluster.tls.ca has", authorities.stream()
                .filter(one -> one.getSubjectX500Principal().equals(path.getLast().getIssuerX500Principal()))
                .max(Comparator.comparing(X509Certificate::getNotAfter)).stream().toList(), now, cure);
    }

    private Optional<Finding> masterKey() {
        RosterProperties.Secrets secrets = settings.roster().secrets();
        if (secrets.masterKey() == null && secrets.masterKeyFile() == null) {
            return Optional.empty();
        }
        try {
            var _ = MasterKeys.of(settings.roster(), settings.dataDirectory(), random);
            return Optional.of(Finding.good("master-key", "it can be read", USABLE));
        } catch (StartRefusedException e) {
            return Optional.of(Finding.bad("master-key", String.valueOf(e.getMessage()), USABLE, e.action()));
        }
    }

    private List<Finding> keyServices() {
        try (KeyProviders providers = KeyProviders.of(KeyWrapping.unavailable("only services are tried"),
                settings.roster().secrets(), System.getenv(), new RejectedSignIns(null, InstantSource.fixed(now)),
                InstantSource.fixed(now))) {
            return providers.services().stream().map(CertificateCheck::roundTrip).toList();
        } catch (StartRefusedException e) {
            return List.of(Finding.bad("master-key", String.valueOf(e.getMessage()), USABLE, e.action()));
        }
    }

    private static Finding roundTrip(RemoteKeyWrapping service) {
        try {
            return Finding.good("master-key",
                    service.wrap(new byte[32], new byte[1]).masterKey() + " encrypts and decrypts", USABLE);
        } catch (MasterKeyUnavailableException e) {
            return Finding.bad("master-key", String.valueOf(e.getMessage()), USABLE, REPAIR_KEY_SERVICE);
        }
    }

    private static List<X509Certificate> chains(@Nullable KeyStore own, @Nullable String alias)
            throws KeyStoreException {
        List<X509Certificate> found = new ArrayList<>();
        if (own != null) {
            for (String name : alias == null ? Collections.list(own.aliases()) : List.of(alias)) {
                found.addAll(known(own.getCertificateChain(name)));
            }
        }
        return found;
    }

    static List<X509Certificate> known(Certificate @Nullable [] chain) {
        return Stream.ofNullable(chain).flatMap(Stream::of).filter(X509Certificate.class::isInstance)
                .map(X509Certificate.class::cast).toList();
    }

    /**
     * Rates a chain by its worst certificate.
     *
     * @param whose the start of the message, such as "server.ssl has"
     */
    static Finding validity(String whose, List<X509Certificate> chain, Instant now, String renew) {
        Optional<X509Certificate> early = chain.stream().filter(link -> link.getNotBefore().toInstant().isAfter(now))
                .findFirst();
        if (early.isPresent()) {
            return Finding.bad(CHECK, "%s %s, which is not valid before %s".formatted(whose,
                    early.get().getSubjectX500Principal(), early.get().getNotBefore().toInstant()),
                    "one that is valid now", "Set the clock of this machine, or that of the authority.");
        }
        Optional<X509Certificate> first = chain.stream().min(Comparator.comparing(X509Certificate::getNotAfter));
        if (first.isEmpty()) {
            return Finding.bad(CHECK, whose + " none", USABLE, "Give a certificate and its private key.");
        }
        Instant end = first.get().getNotAfter().toInstant();
        Duration left = Duration.between(now, end);
        String named = whose + " " + first.get().getSubjectX500Principal();
        String expected = ReportText.time(NOTICE) + " or more left";
        if (left.isNegative()) {
            return Finding.bad(CHECK, named + ", which expired " + ReportText.time(left.abs()) + " ago, at " + end,
                    expected,
                    "Clients that verify it cannot connect. " + renew);
        }
        return new Finding(left.compareTo(NOTICE) < 0 ? Level.WARNING : Level.GOOD, CHECK,
                named + ", which is valid for " + ReportText.time(left) + ", until " + end, expected, renew);
    }
}
