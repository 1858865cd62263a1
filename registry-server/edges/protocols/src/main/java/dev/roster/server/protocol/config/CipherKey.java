package dev.roster.server.protocol.config;

import dev.roster.server.config.effective.ConfigEnvironments;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.RSAPublicKeySpec;
import java.util.Optional;
import org.springframework.boot.ssl.pem.PemContent;
import org.springframework.security.crypto.encrypt.Encryptors;
import org.springframework.security.crypto.encrypt.RsaAlgorithm;
import org.springframework.security.crypto.encrypt.RsaSecretEncryptor;
import org.springframework.security.crypto.encrypt.TextEncryptor;

/** The {@code encrypt.key} of a Config server, with which the {@code {cipher}} values of its repository were made. Thread-safe. */
public final class CipherKey implements ConfigEnvironments.Decryption {

    private final TextEncryptor encryptor;

    /**
     * Creates the key.
     *
     * @param key a password, or a private RSA key in PEM
     * @param salt hexadecimal digits
     * @throws IllegalArgumentException if it is in PEM but no such key; the message reveals nothing of it
     */
    @SuppressWarnings("deprecation") // The values exist, and only this encryptor derives its key as Config server did.
    public CipherKey(String key, String salt) {
        this.encryptor = key.contains("-----BEGIN") ? rsa(key.strip(), salt) : Encryptors.text(key, salt);
    }

    /** Ignores prefixes such as {@code {key:name}}: they select a key, and there is only one. */
    @Override
    public Optional<String> decrypt(String text) {
        try {
            return Optional.of(encryptor.decrypt(text.substring(text.lastIndexOf('}') + 1)));
        } catch (RuntimeException e) {
            // The library throws many exception types for a corrupt value, even array index errors.
            return Optional.empty();
        }
    }

    String encrypt(String secret) {
        return encryptor.encrypt(secret);
    }

    private static TextEncryptor rsa(String pem, String salt) {
        try {
            if (PemContent.of(pem).getPrivateKey() instanceof RSAPrivateCrtKey key) {
                PublicKey open = KeyFactory.getInstance("RSA")
                        .generatePublic(new RSAPublicKeySpec(key.getModulus(), key.getPublicExponent()));
                return new RsaSecretEncryptor(new KeyPair(open, key), RsaAlgorithm.DEFAULT, salt);
            }
        } catch (IllegalStateException | GeneralSecurityException e) {
            // Reported below, without a cause that might quote the key.
        }
        throw new IllegalArgumentException("encrypt-key is PEM, but not an unencrypted RSA private key");
    }
}
