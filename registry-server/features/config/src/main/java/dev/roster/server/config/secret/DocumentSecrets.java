package dev.roster.server.config.secret;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentTexts.DocumentText;
import dev.roster.server.config.format.TextQuotes;
import dev.roster.server.config.secret.SecretException.MisplacedSecretException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Rewrites the secrets of valid documents for previews and for moving single secrets. Checks no access. */
public final class DocumentSecrets {
    private DocumentSecrets() {}

    /**
     * Returns a document for previews, in which the marked secrets look encrypted and have no value.
     *
     * @return empty if its secrets cannot all be located
     */
    public static Optional<String> withoutPlaintext(DocumentFormat format, String content) {
        if (!content.contains(SecretText.MARK)) {
            return Optional.of(content);
        }
        try {
            List<DocumentText> texts = SecretVault.texts(format, content, true);
            SecretVault.refuseStrays(new SecretPlace(NamespaceName.DEFAULT, ""), content, texts);
            String blank = mask(format).replace(SecretText.MASK, SecretToken.PREFIX);
            return isReplaceable(texts)
                    ? Optional.of(SecretVault.replace(content,
                            texts.stream().filter(text -> text.value().startsWith(SecretText.MARK)).toList(),
                            _ -> blank))
                    : Optional.empty();
        } catch (InvalidArgumentException | MisplacedSecretException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the plaintext of each encrypted secret, by its ciphertext. The result must never be exposed.
     *
     * @throws SecretException if one cannot be decrypted
     */
    public static Map<String, String> decrypt(SecretVault vault, SecretPlace place, DocumentFormat format,
            String content) {
        Map<String, String> plain = new HashMap<>();
        if (SecretText.hasToken(content)) {
            SecretVault.texts(format, content, false)
                    .forEach(text -> plain.put(SecretVault.inner(text), vault.opened(place, text)));
        }
        return plain;
    }

    /**
     * Replaces some encrypted secrets by their marked plaintext, so that they can be sealed at another place. Others
     * stay as they are. The result must never be exposed.
     *
     * @param plain plaintext by ciphertext
     */
    public static String mark(DocumentFormat format, String content, Map<String, String> plain) {
        if (plain.isEmpty()) {
            return content;
        }
        List<DocumentText> texts = SecretVault.texts(format, content, false).stream()
                .filter(text -> plain.containsKey(SecretVault.inner(text))).toList();
        if (!isReplaceable(texts)) {
            throw new InvalidArgumentException("content", null, "secrets without an anchor, an alias or a tag");
        }
        return SecretVault.replace(content, texts, text -> {
            String marked = SecretText.MARK + plain.get(SecretVault.inner(text));
            return SecretVault.isMarkedUp(format) ? marked + SecretText.MARK_END : TextQuotes.quote(format, marked);
        });
    }

    private static boolean isReplaceable(List<DocumentText> texts) {
        int end = 0;
        for (DocumentText text : texts) {
            if (!text.hasPlace() || text.start() < end) {
                return false;
            }
            end = text.end();
        }
        return true;
    }

    static String mask(DocumentFormat format) {
        return SecretVault.isMarkedUp(format)
                ? SecretText.MASK + SecretText.TOKEN_END
                : TextQuotes.quote(format, SecretText.MASK);
    }
}
