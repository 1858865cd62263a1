package dev.roster.cli.config;

import dev.roster.api.config.ConfigFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;

/** Predicts the text that the server stores for one with {@value #MARKER}. It serves only for comparisons. */
final class NotSecretMarkers {
    static final String MARKER = "{not-secret}";
    private static final Pattern MARKED = Pattern
            .compile("\"\\{not-secret}(?:[^\"\\\\\n]|\\\\.)*+\"|'\\{not-secret}(?:[^'\n]|'')*+'");

    private NotSecretMarkers() {}

    static String remove(ConfigFormat format, String text) {
        try {
            return switch (format) {
                case YAML, JSON, TOML -> MARKED.matcher(text).replaceAll(found -> Matcher.quoteReplacement(
                        quoted(format, new Yaml().<String>load(found.group()).substring(MARKER.length()))));
                default -> text.replace(MARKER, "");
            };
        } catch (YAMLException e) {
            // The server's check reports the place.
            return text;
        }
    }

    private static String quoted(ConfigFormat format, String value) {
        return (format == ConfigFormat.JSON ? value.chars() : value.codePoints()).mapToObj(one -> switch (one) {
            case '"', '\\' -> "\\" + (char) one;
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> one >= ' ' && one <= '~'
                    ? Character.toString(one)
                    : String.format(one > Character.MAX_VALUE ? "\\U%08X" : "\\u%04X", one);
        }).collect(Collectors.joining("", "\"", "\""));
    }
}
