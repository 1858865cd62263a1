package dev.roster.server.config.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.secret.SecretPlace;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The credentials of a Git source; each is empty if unset. Stored encrypted with the namespace's data key and never
 * exposed.
 *
 * @param password or token, for HTTP
 * @param privateKey the deploy key, for SSH
 * @param webhookSecret authenticates webhook calls from the repository's host
 */
public record GitCredentials(String password, String privateKey, String webhookSecret) {
    static final GitCredentials NONE = new GitCredentials("", "", "");

    private static final int VERSION = 1;
    private static final int MAX_CHARACTERS = 16 * 1024;
    /** Webhook calls are not rate limited, so the secret must resist guessing. */
    private static final int MIN_WEBHOOK_CHARACTERS = 16;

    /** An update of the credentials: null keeps a value, and an empty string removes it. */
    public record Update(@Nullable String password, @Nullable String privateKey, @Nullable String webhookSecret) {

        /** Rejects invalid values with {@link InvalidArgumentException}. */
        public Update {
            check("password", password, 1);
            check("privateKey", privateKey, 1);
            check("webhookSecret", webhookSecret, MIN_WEBHOOK_CHARACTERS);
        }

        private static void check(String field, @Nullable String secret, int least) {
            if (secret != null && !secret.isEmpty() && (secret.length() < least || secret.length() > MAX_CHARACTERS
                    || !UTF_8.newEncoder().canEncode(secret))) {
                throw new InvalidArgumentException(field, null, least + " to " + MAX_CHARACTERS + " characters");
            }
        }

        GitCredentials applyTo(GitCredentials kept) {
            return new GitCredentials(password == null ? kept.password : password,
                    privateKey == null ? kept.privateKey : privateKey,
                    webhookSecret == null ? kept.webhookSecret : webhookSecret);
        }

        @Override
        public String toString() {
            return "(secrets)";
        }
    }

    /** Not a valid item name, so the credentials cannot be decrypted by pasting them into a document. */
    static SecretPlace place(NamespaceName namespace) {
        return new SecretPlace(namespace, "(git)");
    }

    SecretVault.Sealed seal(SecretVault vault, ReadView view, NamespaceName namespace) {
        return equals(NONE)
                ? new SecretVault.Sealed("", List.of())
                : vault.sealBytes(view, place(namespace), toBytes());
    }

    static GitCredentials open(SecretVault vault, NamespaceName namespace, GitSource source) {
        return source.sealed().isEmpty()
                ? NONE
                : read(vault.openBytes(place(namespace), source.sealed()));
    }

    byte[] toBytes() {
        return new ValueWriter(VERSION).text(password).text(privateKey).text(webhookSecret).toBytes();
    }

    static GitCredentials read(byte[] bytes) {
        ValueReader reader = new ValueReader(bytes, VERSION);
        GitCredentials credentials = new GitCredentials(reader.text("password"), reader.text("privateKey"),
                reader.text("webhookSecret"));
        reader.end();
        return credentials;
    }

    @Override
    public String toString() {
        return "(secrets)";
    }
}
