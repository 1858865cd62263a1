package dev.roster.cli.config;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.publish.TextDiff;
import dev.roster.client.RosterRejectedException;
import dev.roster.internal.ReferenceSyntax;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Compares a file that has secrets in plain text with its item, for a caller who may read them. */
final class PlainSecrets {
    private static final Pattern ENCRYPTED = Pattern.compile("\\{cipher}rs1\\.[\\w-]*(\\{/cipher})?");
    /** A reference is taken with its quotes, which the server chooses anew for its value. */
    private static final Pattern REPLACED = Pattern
            .compile(ENCRYPTED + "|[\"']?" + ReferenceSyntax.REFERENCE + "[\"']?");

    private PlainSecrets() {}

    /**
     * Returns a decrypted text with markers at its secrets, so that they stay secrets wherever it is published. References
     * stay references: a marked value would replace one, and end its rotation.
     *
     * @return empty if the two texts differ in more than their secrets
     */
    static Optional<String> marked(ConfigItem encrypted, String plain) {
        boolean closed = encrypted.format() == ConfigFormat.XML || encrypted.format() == ConfigFormat.TEXT;
        // The server puts a decrypted value in double quotes.
        String stored = closed || encrypted.format() == ConfigFormat.PROPERTIES
                ? encrypted.content()
                : encrypted.content().replaceAll("'(\\{cipher}rs1\\.[\\w-]*)'", "\"$1\"");
        String[] between = REPLACED.split(stored, -1);
        List<String> replaced = REPLACED.matcher(stored).results().map(MatchResult::group).toList();
        if (!plain.startsWith(between[0])) {
            return Optional.empty();
        }
        StringBuilder text = new StringBuilder(between[0]);
        int start = between[0].length();
        for (int at = 1; at < between.length; at++) {
            int end = at == between.length - 1
                    ? plain.length() - between[at].length()
                    : plain.indexOf(between[at], start);
            if (end < start || !plain.startsWith(between[at], end)) {
                return Optional.empty();
            }
            String original = replaced.get(at - 1);
            text.append(TextDiff.hasSecrets(original)
                    ? "{secret}" + plain.substring(start, end) + (closed ? "{/secret}" : "")
                    : original).append(between[at]);
            start = end + between[at].length();
        }
        return Optional.of(text.toString());
    }

    /** Returns whether a text has no encrypted secret, so that those of its item could be in it as plain text. */
    static boolean mayBeIn(String text) {
        return !TextDiff.hasSecrets(withoutMarkers(text));
    }

    static String withoutMarkers(String text) {
        return text.replace("{secret}", "").replace("{/secret}", "");
    }

    /** Returns a version with its references, and its secrets decrypted; empty if the caller may not read them, or it is gone. */
    static Optional<String> read(NamespaceApi api, String item, long version) {
        return resolved(api, item, version).map(plain -> api.findVersion(item, version, "cipher")
                .filter(stored -> ReferenceSyntax.count(stored.content()) > 0).flatMap(stored -> marked(stored, plain))
                .map(PlainSecrets::withoutMarkers).orElse(plain));
    }

    private static Optional<String> resolved(NamespaceApi api, String item, long version) {
        try {
            return api.comparesSecrets()
                    ? api.findVersion(item, version, "plain").map(ConfigItem::content)
                    : Optional.empty();
        } catch (RosterRejectedException e) {
            // A secret that cannot be decrypted must remain replaceable too.
            return Optional.empty();
        }
    }

    /** Returns whether a text differs from an item only in that its secrets are not encrypted, or its references resolved. */
    static boolean isSame(NamespaceApi api, ConfigItem item, String text) {
        if (ReferenceSyntax.count(text) < ReferenceSyntax.count(item.content())) {
            return resolved(api, item.name(), item.version()).filter(text::equals).isPresent();
        }
        if (!TextDiff.hasSecrets(item.content()) || !mayBeIn(text)) {
            return false;
        }
        List<String> stored = lines(item.content());
        String next = NotSecretMarkers.remove(item.format(), text);
        List<String> given = lines(next);
        boolean sameLines = stored.size() == given.size()
                && IntStream.range(0, stored.size()).allMatch(at -> isSameLine(stored.get(at), given.get(at)))
                && !endsASecret(stored, lines(text));
        return (sameLines || next.contains("{secret}")) && read(api, item.name(), item.version())
                .filter(plain -> marked(item, plain).equals(Optional.of(next)) || (sameLines && unquoted(plain, stored)
                        .equals(unquoted(withoutMarkers(next), stored))))
                .isPresent();
    }

    /** A marker that declares a secret to be plain asks for a change, even if the value is the same. */
    private static boolean endsASecret(List<String> stored, List<String> written) {
        return IntStream.range(0, Math.min(stored.size(), written.size())).anyMatch(
                at -> TextDiff.hasSecrets(stored.get(at)) && written.get(at).contains(NotSecretMarkers.MARKER));
    }

    private static List<String> lines(String text) {
        return List.of(text.split("\n", -1));
    }

    /** A marker at another place asks for a new secret, even if no value changes. */
    private static boolean isSameLine(String stored, String given) {
        if (!TextDiff.hasSecrets(stored)) {
            return stored.equals(given);
        }
        int marker = given.lastIndexOf("{secret}");
        return marker < 0 || marker == stored.indexOf("{cipher}rs1");
    }

    /** The server chooses the quotes around a secret that ends its line. */
    private static List<String> unquoted(String text, List<String> stored) {
        List<String> lines = lines(text);
        return IntStream.range(0, lines.size())
                .mapToObj(at -> at < stored.size() && TextDiff.hasSecrets(stored.get(at))
                        ? lines.get(at).replaceFirst("^([^:]*: +)'([^'\"\\\\]*)'$", "$1\"$2\"")
                        : lines.get(at))
                .toList();
    }
}
