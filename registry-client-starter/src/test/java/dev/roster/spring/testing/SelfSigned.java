package dev.roster.spring.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.security.KeyStore;

/** Self-signed certificates from the JDK's keytool. */
public final class SelfSigned {

    private SelfSigned() {}

    /** Writes a PKCS #12 file with a key for names such as {@code dns:orders,ip:127.0.0.1}. */
    public static KeyStore create(Path file, String password, String names) throws Exception {
        Process keytool = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair", "-alias", "roster", "-keyalg", "EC", "-dname", "CN=roster", "-ext", "san=" + names,
                "-storetype", "PKCS12", "-keystore", file.toString(), "-storepass", password)
                .redirectErrorStream(true).start();
        assertThat(keytool.waitFor()).as("keytool").isZero();
        return KeyStore.getInstance(file.toFile(), password.toCharArray());
    }
}
