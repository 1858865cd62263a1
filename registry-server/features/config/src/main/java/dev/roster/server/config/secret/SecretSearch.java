package dev.roster.server.config.secret;

import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentTexts;
import dev.roster.server.config.format.DocumentTexts.DocumentText;
import dev.roster.server.config.secret.SecretException.MisplacedSecretException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the values of secrets inside other text, looking them up by their beginning. Holds plaintext, and must never be exposed. */
final class SecretSearch {

    /** A shorter value is found by chance in the URLs and comments of a document. */
    static final int MIN_CHARACTERS = 8;

    private final Map<String, List<String>> byBeginning = new HashMap<>();

    /** Their first characters, which rule out most places without a lookup. */
    private final BitSet initials = new BitSet();

    /** @param stored the current text; a value that it shows is left out, since it is an ordinary word there */
    SecretSearch(Set<String> plaintexts, String stored) {
        plaintexts.stream().filter(secret -> secret.length() >= MIN_CHARACTERS).forEach(secret -> byBeginning
                .computeIfAbsent(secret.substring(0, MIN_CHARACTERS), _ -> new ArrayList<>()).add(secret));
        byBeginning.keySet().forEach(beginning -> initials.set(beginning.charAt(0)));
        String visible = SecretText.mask(stored);
        for (int at = next(visible, 0); at >= 0; at = next(visible, at + 1)) {
            int start = at;
            candidates(visible, at).removeIf(secret -> visible.startsWith(secret, start));
        }
    }

    boolean isIn(String text) {
        return next(text, 0) >= 0;
    }

    /** Rejects a text with a secret in a comment, where it cannot be encrypted. */
    void requireInNoComment(SecretPlace place, DocumentFormat format, String content) {
        if (!isIn(content)) {
            return;
        }
        List<DocumentText> values = DocumentTexts.find(format, content, this::isIn).texts().stream()
                .filter(DocumentText::hasPlace).toList();
        String rest = SecretVault.replace(content, values,
                value -> content.substring(value.start(), value.end()).replaceAll("[^\\n]", " "));
        int offset = 0;
        for (String line : rest.split("\n", -1)) {
            int comment = line.stripLeading().startsWith("!") ? 0 : line.indexOf('#');
            if (comment >= 0 && next(line, comment) >= 0) {
                throw new MisplacedSecretException(place, DocumentError.at(rest, offset + comment,
                        "found the value of a secret in a comment",
                        "a comment without it, since comments are not encrypted"));
            }
            offset += line.length() + 1;
        }
    }

    private int next(String text, int from) {
        for (int at = from; !byBeginning.isEmpty() && at + MIN_CHARACTERS <= text.length(); at++) {
            if (initials.get(text.charAt(at))) {
                for (String secret : candidates(text, at)) {
                    if (text.startsWith(secret, at)) {
                        return at;
                    }
                }
            }
        }
        return -1;
    }

    private List<String> candidates(String text, int at) {
        return byBeginning.getOrDefault(text.substring(at, at + MIN_CHARACTERS), List.of());
    }
}
