package dev.roster.cli.connection;

import dev.roster.cli.command.Refused;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** The option {@code --ca-file}. */
public final class TrustedCertificates {
    static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private TrustedCertificates() {}

    /** Trusts only the CAs in the file; without one, those that the JDK trusts. */
    public static HttpClient httpClient(@Nullable String caFile) throws Refused {
        return httpClient("--ca-file", caFile);
    }

    static HttpClient httpClient(String option, @Nullable String caFile) throws Refused {
        HttpClient.Builder client = HttpClient.newBuilder().connectTimeout(CONNECT_TIMEOUT);
        return (caFile == null ? client : client.sslContext(context(option, caFile))).build();
    }

    static SSLContext context(String option, String caFile) throws Refused {
        try {
            // A file may have other text and keys between its certificates.
            List<String> blocks = Pattern.compile("(?s)BEGIN [A-Z0-9 ]*CERTIFICATE-+(.*?)-+END")
                    .matcher(Files.readString(Path.of(caFile))).results().map(block -> block.group(1)).toList();
            if (blocks.isEmpty()) {
                throw new CertificateException("it has no certificate");
            }
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (String block : blocks) {
                store.setCertificateEntry("ca-" + store.size(), CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(Base64.getMimeDecoder().decode(block))));
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new Refused(option + "=" + caFile + " is not a PEM certificate file (-----BEGIN CERTIFICATE-----): "
                    + (e instanceof NoSuchFileException ? "it does not exist" : Failures.rootCause(e).getMessage()));
        }
    }
}
