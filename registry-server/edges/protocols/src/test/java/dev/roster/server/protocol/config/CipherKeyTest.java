package dev.roster.server.protocol.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.security.crypto.encrypt.RsaSecretEncryptor;

class CipherKeyTest {
    private static final String SALT = "deadbeef";

    @Test
    void opensWhatItsPasswordEncryptedAndNothingDamaged() {
        CipherKey key = new CipherKey("password", SALT);

        assertThat(key.decrypt("{key:any}" + key.encrypt("grün"))).contains("grün");
        assertThat(List.of("", "00", "no digits")).allMatch(text -> key.decrypt(text).isEmpty());
    }

    @Test
    void opensWhatAKeyPairEncrypted() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        KeyPair pair = generator.generateKeyPair();

        CipherKey key = new CipherKey(pem(pair.getPrivate().getEncoded()), SALT);

        assertThat(key.decrypt(new RsaSecretEncryptor(pair).encrypt("secret"))).contains("secret");
    }

    @Test
    void refusesPemThatIsNoKey() {
        assertThatThrownBy(() -> new CipherKey(pem(new byte[30]), SALT))
                .hasMessageContaining("not an unencrypted RSA private key")
                .hasNoCause();
    }

    private static String pem(byte[] key) {
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----".formatted("PRIVATE KEY",
                Base64.getMimeEncoder().encodeToString(key));
    }
}
