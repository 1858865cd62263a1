package dev.roster.cli.config;

import dev.roster.api.config.ConfigItem;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.publish.TextDiff;
import dev.roster.client.RosterRejectedException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Compares a file that has secrets in plain text with its item, for a caller who may read them. */
final class PlainSecrets {
    private PlainSecrets() {}

    /** Returns whether a text has no encrypted secret, so that those of its item could be in it as plain text. */
    static boolean mayBeIn(String text) {
        return !TextDiff.hasSecrets(withoutMarkers(text));
    }

    static String withoutMarkers(String text) {
        return text.replace("{secret}", "").replace("{/secret}", "");
    }

    /** Returns a version with its secrets decrypted; empty if the caller may not read them, or it is gone. */
    static Optional<String> read(NamespaceApi api, String item, long version) {
        try {
            return api.comparesSecrets()
                    ? api.findVersion(item, version, "plain").map(ConfigItem::content)
                    : Optional.empty();
        } catch (RosterRejectedException e) {
            // A secret that cannot be decrypted must remain replaceable too.
            return Optional.empty();
        }
    }

    /** Returns whether a text differs from an item only in that its secrets are not encrypted. */
    static boolean isSame(NamespaceApi api, ConfigItem item, String text) {
        if (!TextDiff.hasSecrets(item.content()) || !mayBeIn(text)) {
            return false;
        }
        List<String> stored = lines(item.content());
        List<String> given = lines(text);
        return stored.size() == given.size()
                && IntStream.range(0, stored.size()).allMatch(at -> isSameLine(stored.get(at), given.get(at)))
                && read(api, item.name(), item.version()).filter(plain -> unquoted(plain, stored)
                        .equals(unquoted(withoutMarkers(text), stored))).isPresent();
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
