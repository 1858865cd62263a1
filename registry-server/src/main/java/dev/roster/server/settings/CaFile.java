package dev.roster.server.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemContent;
import org.springframework.boot.ssl.pem.PemSslStore;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;

/** The {@code ca-file} of a setting or a command: certificates in PEM. */
public final class CaFile {

    private CaFile() {}

    /** Returns a context that trusts only these certificates. Invalid content throws a runtime exception. */
    public static SSLContext trust(Path file) throws IOException {
        return trust(Files.readString(file));
    }

    /** Does the same for a text, which is never taken for a location. */
    public static SSLContext trust(String pem) {
        return SslBundle.of(new PemSslStoreBundle(null, PemSslStore.of(PemContent.of(pem).getCertificates(), null)))
                .createSslContext();
    }
}
