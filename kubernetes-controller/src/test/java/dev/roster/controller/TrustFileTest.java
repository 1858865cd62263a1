package dev.roster.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Base64;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrustFileTest {
    @TempDir
    private Path directory;

    @Test
    void followsItsFileWhileThatIsUsable() throws Exception {
        var jdk = TrustManagerFactory.getInstance("PKIX");
        jdk.init((KeyStore) null);
        X509Certificate[] samples = ((X509TrustManager) jdk.getTrustManagers()[0]).getAcceptedIssuers();
        Path file = Files.writeString(directory.resolve("ca.crt"), pem(samples[0]));
        TrustFile trust = new TrustFile(file);
        assertThat(trust.getAcceptedIssuers()).containsExactly(samples[0]);

        Files.writeString(file, pem(samples[1]));
        assertThat(trust.getAcceptedIssuers()).containsExactly(samples[1]);
        Files.writeString(file, "");
        assertThat(trust.getAcceptedIssuers()).containsExactly(samples[1]);
        assertThatThrownBy(() -> new TrustFile(file)).hasMessageContaining("holds no certificate");
        Files.delete(file);
        assertThat(trust.getAcceptedIssuers()).containsExactly(samples[1]);
    }

    private static String pem(X509Certificate certificate) throws Exception {
        return "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(certificate.getEncoded())
                + "\n-----END CERTIFICATE-----\n";
    }
}
