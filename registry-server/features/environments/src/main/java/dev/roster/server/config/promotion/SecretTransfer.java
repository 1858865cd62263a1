package dev.roster.server.config.promotion;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.Release;
import dev.roster.server.config.edit.Setting;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.DocumentSecrets;
import dev.roster.server.config.secret.SecretException;
import dev.roster.server.config.secret.SecretPlace;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.security.Caller;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Compares and moves secrets as far as a caller's rights allow. Plaintext leaves this class only for documents that
 * are about to be sealed. Not thread-safe; used for one request.
 */
final class SecretTransfer {
    private final SecretVault vault;
    private final Caller caller;
    private final Route route;
    /** Plaintext by ciphertext. Filled only if the caller may read both sides: equality would reveal a secret. */
    private final Map<String, String> known = new HashMap<>();

    SecretTransfer(SecretVault vault, Caller caller, Route route) {
        this.vault = vault;
        this.caller = caller;
        this.route = route;
    }

    boolean mayMove() {
        return caller.readsSecrets(route.from());
    }

    /** Makes the secrets of a version comparable, if the caller may read those of both sides. */
    void learn(Release release) {
        if (mayMove() && caller.readsSecrets(route.to())) {
            try {
                known.putAll(decrypt(release));
            } catch (SecretException e) {
                // Such secrets count as different, and can still be replaced.
            }
        }
    }

    /** Returns whether two settings are known to be equal. A secret never equals a value that is not one. */
    boolean same(@Nullable Setting one, @Nullable Setting other) {
        return Setting.same(one, other,
                value -> known.containsKey(value) ? SecretText.MARK + known.get(value) : value);
    }

    /** Returns whether two documents are known to be equal. */
    boolean same(DocumentFormat format, String one, String other) {
        try {
            return one.equals(other) || (SecretText.mask(one).equals(SecretText.mask(other))
                    && DocumentSecrets.mark(format, one, known).equals(DocumentSecrets.mark(format, other, known)));
        } catch (InvalidArgumentException e) {
            // Secrets with a YAML anchor or tag cannot be compared in place.
            return false;
        }
    }

    /**
     * Returns the plaintext of the secrets that move, by ciphertext; none if the caller may not move any.
     *
     * @param sources the versions that parts of the drafts were copied from
     * @param isCopied whether a ciphertext was copied; source and target can be the same item
     */
    Map<String, String> plaintexts(Collection<Release> sources, Predicate<String> isCopied) {
        Map<String, String> plain = new HashMap<>();
        if (mayMove()) {
            sources.forEach(source -> plain.putAll(decrypt(source)));
            plain.keySet().removeIf(isCopied.negate());
        }
        return plain;
    }

    private Map<String, String> decrypt(Release release) {
        return DocumentSecrets.decrypt(vault,
                new SecretPlace(release.item().namespace(), release.item().name().value()), release.entry().format(),
                release.content());
    }
}
