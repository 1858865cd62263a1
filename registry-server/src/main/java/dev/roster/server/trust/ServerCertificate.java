package dev.roster.server.trust;

import dev.roster.server.argument.StartRefusedException;
import io.micrometer.core.instrument.MeterRegistry;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleKey;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerSslBundle;
import org.springframework.core.NestedExceptionUtils;

/**
 * The TLS certificate of one web server, or of several with the same settings. It is reloaded periodically, since
 * certificates may be valid for only weeks: new connections get the new one, existing ones continue. Files are replaced
 * one at a time, so a mismatched key or an unreadable file leaves the current certificate in use. Thread-safe.
 */
public final class ServerCertificate {
    private static final Logger log = LoggerFactory.getLogger(ServerCertificate.class);

    private final String settings;
    private final String shownTo;
    private final List<SslContextFactory.Server> users = new CopyOnWriteArrayList<>();
    private @Nullable Supplier<SslBundle> source;
    private List<Certificate> present = List.of();
    private volatile @Nullable Instant end;
    private String told = "";

    /**
     * Creates an instance without a certificate.
     *
     * @param settings the prefix of its properties, such as {@code server.ssl}
     * @param shownTo the peers that it is presented to, as a metric tag
     */
    public ServerCertificate(String settings, String shownTo) {
        this.settings = settings;
        this.shownTo = shownTo;
    }

    /**
     * Reads the certificate, if there is any, before a web server uses it.
     *
     * @throws StartRefusedException if it cannot be read, or does not match its key: no client could connect
     */
    public synchronized void read(@Nullable Ssl ssl, @Nullable SslBundles bundles) {
        if (!Ssl.isEnabled(ssl)) {
            return;
        }
        Supplier<SslBundle> files = () -> WebServerSslBundle.get(ssl, bundles);
        try {
            SslBundle bundle = files.get();
            present = check(bundle);
            end = end(bundle);
        } catch (GeneralSecurityException | RuntimeException e) {
            throw new StartRefusedException("The certificate in " + settings + " cannot be used: " + reason(e) + ".",
                    "Give a private key and the certificate that was made for it, in files that this process may read.");
        }
        source = files;
    }

    /** Registers a web server for certificate reloads. */
    public void keep(Server server) {
        Stream.of(server.getConnectors()).map(ServerCertificate::tls).filter(Objects::nonNull).forEach(users::add);
    }

    /** Returns an engine for a connection on another port, with the running web server's current TLS settings. */
    public SSLEngine newEngine() {
        return users.getFirst().newSSLEngine();
    }

    /** Registers the gauge of remaining validity, if there is a certificate. Call after it has been read. */
    public void measure(InstantSource clock, MeterRegistry meters) {
        if (end != null) {
            CertificateMetrics.register(shownTo, () -> Objects.requireNonNull(end), clock, meters);
        }
    }

    private static @Nullable Instant end(SslBundle bundle) throws KeyStoreException {
        return CertificateMetrics.end(bundle.getStores().getKeyStore(), bundle.getKey().getAlias());
    }

    @SuppressWarnings("ReferenceEquality")
    private static String reason(Exception e) {
        Throwable cause = NestedExceptionUtils.getMostSpecificCause(e);
        return e.getMessage() == null || e == cause
                ? String.valueOf(cause.getMessage())
                : e.getMessage() + ": " + cause.getMessage();
    }

    private static SslContextFactory.@Nullable Server tls(Connector connector) {
        SslConnectionFactory tls = connector.getConnectionFactory(SslConnectionFactory.class);
        return tls == null ? null : tls.getSslContextFactory();
    }

    /** Reloads the certificate if its files have changed. */
    public synchronized void look() {
        if (source == null) {
            return;
        }
        try {
            SslBundle bundle = source.get();
            List<Certificate> found = check(bundle);
            if (!found.equals(present)) {
                // Validate first: a failure during Jetty's reload would leave it without a certificate.
                bundle.createSslContext();
                for (SslContextFactory.Server user : users) {
                    user.reload(tls -> replace(tls, bundle.getStores()));
                }
                present = found;
                end = end(bundle);
                log.info("New connections get the certificate of {}, as {} says", describe(found), settings);
            }
            told = "";
        } catch (Exception e) {
            // The files may be in the middle of being replaced; the certificate in use still works.
            String reason = reason(e);
            if (!reason.equals(told)) {
                log.warn("The certificate in {} cannot be loaded; the current one stays in use: {}", settings,
                        reason);
                told = reason;
            }
        }
    }

    private static void replace(SslContextFactory tls, SslStoreBundle stores) {
        tls.setKeyStore(stores.getKeyStore());
        tls.setTrustStore(stores.getTrustStore());
    }

    /** Returns all certificates, own and trusted ones, after checking that every key matches its certificate. */
    private static List<Certificate> check(SslBundle bundle) throws GeneralSecurityException {
        KeyStore own = bundle.getStores().getKeyStore();
        KeyStore trusted = bundle.getStores().getTrustStore();
        SslBundleKey key = bundle.getKey();
        String password = key.getPassword() == null ? bundle.getStores().getKeyStorePassword() : key.getPassword();
        List<Certificate> certificates = new ArrayList<>();
        if (own != null) {
            key.assertContainsAlias(own);
            for (String alias : Collections.list(own.aliases())) {
                Certificate[] chain = own.getCertificateChain(alias);
                if (chain != null && own.getKey(alias,
                        password == null ? null : password.toCharArray()) instanceof PrivateKey secret) {
                    checkPair(secret, chain[0]);
                    certificates.addAll(Arrays.asList(chain));
                }
            }
        }
        if (trusted != null) {
            for (String alias : Collections.list(trusted.aliases())) {
                certificates.add(trusted.getCertificate(alias));
            }
        }
        return certificates;
    }

    private static void checkPair(PrivateKey key, Certificate certificate) throws GeneralSecurityException {
        String algorithm = switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            case "EdDSA", "Ed25519", "Ed448" -> "EdDSA";
            default -> "";
        };
        if (algorithm.isEmpty()) {
            return;
        }
        boolean fits = key.getAlgorithm().equals(certificate.getPublicKey().getAlgorithm());
        if (fits) {
            Signature signature = Signature.getInstance(algorithm);
            signature.initSign(key);
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            fits = signature.verify(signed);
        }
        if (!fits) {
            throw new GeneralSecurityException("the private key is not that of " + describe(List.of(certificate)));
        }
    }

    private static String describe(List<Certificate> certificates) {
        return certificates.getFirst() instanceof X509Certificate first
                ? "%s, valid until %s".formatted(first.getSubjectX500Principal(), first.getNotAfter().toInstant())
                : "without a name";
    }
}
