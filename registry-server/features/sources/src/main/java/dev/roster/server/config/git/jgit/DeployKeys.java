package dev.roster.server.config.git.jgit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.server.argument.InvalidArgumentException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.config.keys.writer.openssh.OpenSSHKeyPairResourceWriter;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.common.util.security.SecurityUtils;

/** Private keys for SSH, as texts in the forms of OpenSSH and PEM. */
final class DeployKeys {
    private static final int ED25519_BITS = 256;

    static {
        NoMachineSettings.install();
    }

    private DeployKeys() {}

    static String generate() {
        try {
            ByteArrayOutputStream text = new ByteArrayOutputStream();
            OpenSSHKeyPairResourceWriter.INSTANCE.writePrivateKey(
                    KeyUtils.generateKeyPair(KeyPairProvider.SSH_ED25519, ED25519_BITS), "roster", null, text);
            return text.toString(UTF_8);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("no key of Ed25519 can be made", e);
        }
    }

    static String publicKey(String privateKey) {
        return PublicKeyEntry.toString(read(privateKey).getPublic());
    }

    static KeyPair read(String privateKey) {
        try {
            Iterable<KeyPair> pairs = SecurityUtils.loadKeyPairIdentities(null, () -> "deploy key",
                    new ByteArrayInputStream(privateKey.getBytes(UTF_8)), null);
            if (pairs != null) {
                return pairs.iterator().next();
            }
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            // The parsers throw many exception types, and their messages may contain part of the key.
        }
        throw new InvalidArgumentException("privateKey", null,
                "a private key without a passphrase, in the form of OpenSSH or PEM; or none, and Roster makes one");
    }
}
