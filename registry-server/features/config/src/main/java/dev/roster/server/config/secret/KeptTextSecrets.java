package dev.roster.server.config.secret;

import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentTexts.DocumentText;
import dev.roster.server.config.format.TextQuotes;
import dev.roster.server.config.secret.KeptSecrets.Stored;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@link KeptSecrets} for XML and plain text. They have no properties, so the rest of its line is the place of a secret. */
final class KeptTextSecrets {

    private static final Pattern MARKED = Pattern
            .compile("(?s)\\{secret}.*?(?:\\{/secret}|\\z)|\\{cipher}.*?(?:\\{/cipher}|\\z)|\\{not-secret}[^\\r\\n]*");

    /** A shorter value is found by chance in any text. */
    private static final int MIN_SEARCHED_CHARACTERS = 4;

    private final String stored;
    private final List<Stored> versions;
    private final List<String> plaintexts;

    KeptTextSecrets(Stored current, List<Stored> earlier, Set<String> plaintexts) {
        this.stored = current.content();
        this.versions = Stream.concat(Stream.of(current), earlier.stream())
                .filter(version -> SecretVault.isMarkedUp(version.format())).toList();
        String visible = SecretText.mask(stored);
        this.plaintexts = plaintexts.stream()
                .filter(secret -> secret.length() >= MIN_SEARCHED_CHARACTERS && !visible.contains(secret))
                .sorted(Comparator.comparingInt(String::length).reversed()).toList();
    }

    String mark(DocumentFormat format, String content) {
        String text = content;
        for (Stored version : versions) {
            for (DocumentText secret : SecretVault.texts(version.format(), version.content(), false)) {
                if (!text.contains(secret.value())) {
                    text = markInPlaceOf(version, secret, text);
                }
            }
        }
        for (String secret : plaintexts) {
            String shown = TextQuotes.quote(format, secret);
            if (text.contains(shown)) {
                text = outsideMarkers(text, part -> part.replace(shown, marked(secret)));
            }
        }
        return text;
    }

    private String markInPlaceOf(Stored holder, DocumentText secret, String text) {
        String version = holder.content();
        String before = version.substring(version.lastIndexOf('\n', secret.start()) + 1, secret.start()).stripLeading();
        String after = version.substring(secret.end()).lines().findFirst().orElse("").stripTrailing();
        if (secret.value().equals(version.strip())) {
            boolean stillSecret = stored.isBlank()
                    || SecretText.mask(stored).strip().equals(SecretText.MASK + SecretText.TOKEN_END)
                    || (holder.overridesPlain() && !text.strip().equals(stored.strip()));
            return stillSecret && isUnmarked(text) && !text.isBlank()
                    ? marked(text.stripTrailing()) + text.substring(text.stripTrailing().length())
                    : text;
        }
        if (before.isBlank()) {
            return text;
        }
        Pattern line = Pattern
                .compile("(?m)^([ \\t]*+" + Pattern.quote(before) + ")(.+?)(" + Pattern.quote(after) + "[ \\t]*+)$");
        Set<String> plain = plainValues(line, stored);
        // If plain values stand in such lines too, the line does not tell which is meant.
        if (!plainValues(line, version).isEmpty() || (!plain.isEmpty() && !holder.overridesPlain())) {
            return text;
        }
        return line.matcher(text).replaceAll(match -> Matcher.quoteReplacement(
                isUnmarked(match.group(2)) && SecretText.exposes(match.group(2)) && !plain.contains(match.group(2))
                        ? match.group(1) + marked(match.group(2)) + match.group(3)
                        : match.group()));
    }

    private static Set<String> plainValues(Pattern line, String text) {
        return line.matcher(text).results().map(match -> match.group(2)).filter(KeptTextSecrets::isUnmarked)
                .collect(Collectors.toSet());
    }

    static String outsideMarkers(String text, UnaryOperator<String> change) {
        StringBuilder result = new StringBuilder();
        int at = 0;
        for (Matcher marked = MARKED.matcher(text); marked.find(); at = marked.end()) {
            result.append(change.apply(text.substring(at, marked.start()))).append(marked.group());
        }
        return result.append(change.apply(text.substring(at))).toString();
    }

    private static boolean isUnmarked(String text) {
        return !SecretText.concerns(text) && !text.contains(SecretText.NOT_SECRET);
    }

    private static String marked(String secret) {
        return SecretText.MARK + secret + SecretText.MARK_END;
    }
}
