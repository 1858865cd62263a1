package dev.roster.cli.run;

import dev.roster.api.config.EffectiveProperty;
import dev.roster.api.config.PropertyOrigin;
import dev.roster.cli.command.Refused;
import dev.roster.cli.publish.TextDiff;
import dev.roster.internal.SecretPlaceholders;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * Resolves placeholders among the properties. It never looks at the environment, from which an editor could otherwise
 * copy the caller's credentials into a URL.
 */
final class PropertyValues {
    private static final int MAX_PLACEHOLDERS = 200;
    /** Linux accepts no longer variable. */
    private static final int MAX_LENGTH = 128 * 1024;

    private final Map<String, String> values = new HashMap<>();
    private int placeholders;

    /** @param masked the same with masked secrets, of which only some have {@link SecretPlaceholders} */
    PropertyValues(List<EffectiveProperty> properties, List<EffectiveProperty> masked) {
        properties.forEach(one -> values.put(one.name(), one.chosen().value()));
        masked.stream().filter(one -> one.chosen().value().contains(TextDiff.MASK))
                .forEach(one -> values.computeIfPresent(one.name(), (name, secret) -> escape(secret)));
        properties.forEach(one -> values.putIfAbsent(relaxed(one.name()), values.get(one.name())));
    }

    private static String escape(String secret) {
        return SecretPlaceholders.areIntended(secret) ? secret : secret.replace("${", "\\${");
    }

    private static String relaxed(String name) {
        return name.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
    }

    String of(EffectiveProperty property) throws Refused {
        placeholders = 0;
        PropertyOrigin origin = property.chosen();
        return resolve(Objects.requireNonNull(values.get(property.name())),
                origin.item() + ":" + origin.line() + ": " + property.name());
    }

    private String resolve(String text, String place) throws Refused {
        if (text.contains(TextDiff.MASK)) {
            throw new Refused(place + " has a secret that is masked for you. Use a token that may read secrets,"
                    + " from 'login' as a user who may, or from 'app NAME --secrets'.");
        }
        if (text.indexOf(0) >= 0) {
            throw new Refused(place + " has a NUL character, which no variable can hold. Encode it as Base64.");
        }
        StringBuilder result = new StringBuilder();
        int at = 0;
        while (at < text.length()) {
            if (text.startsWith("\\${", at)) {
                result.append("${");
                at += 3;
            } else if (text.startsWith("${", at)) {
                int end = find('}', text, at + 2);
                result.append(end == text.length() ? text.substring(at) : lookUp(text.substring(at + 2, end), place));
                at = end + 1;
            } else {
                result.append(text.charAt(at++));
            }
            if (result.length() > MAX_LENGTH) {
                throw new Refused(place + " is longer than " + MAX_LENGTH + " characters. Pass it as a file.");
            }
        }
        return result.toString();
    }

    private String lookUp(String placeholder, String place) throws Refused {
        if (++placeholders > MAX_PLACEHOLDERS) {
            throw new Refused(
                    place + " has circular placeholders, or more than " + MAX_PLACEHOLDERS + ". Simplify it.");
        }
        int colon = find(':', placeholder, 0);
        String name = resolve(placeholder.substring(0, colon), place);
        String value = values.get(values.containsKey(name) ? name : relaxed(name));
        if (value == null && colon == placeholder.length()) {
            throw new Refused(place + " has a placeholder that no item defines. Define it, give it a default as in"
                    + " ${name:default}, or write \\${ to keep it.");
        }
        return resolve(value == null ? placeholder.substring(colon + 1) : value, place);
    }

    /** Returns the index of a character outside nested braces, or the length of the text. */
    private static int find(char wanted, String text, int from) {
        int depth = 0;
        for (int at = from; at < text.length(); at++) {
            char found = text.charAt(at);
            if (found == wanted && depth == 0) {
                return at;
            }
            depth += found == '{' ? 1 : found == '}' ? -1 : 0;
        }
        return text.length();
    }
}
