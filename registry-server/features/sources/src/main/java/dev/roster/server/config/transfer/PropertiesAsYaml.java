package dev.roster.server.config.transfer;

import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.spring.SpringDocument;
import dev.roster.server.config.spring.SpringDocuments;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes a properties file as flat YAML and back, line by line. Double quotes have nearly the escapes of properties, so
 * the spelling stays, and no value is stored twice. A comment such as {@code # key = value} notes the spacing.
 */
final class PropertiesAsYaml {
    private static final String COMMENT = "(?m)^(?<indent>[ \\t\\f]*+)(?:(?<comment>[#!][^\\r\\n]*+)|";
    private static final Pattern PROPERTY = Pattern.compile(COMMENT + "(?<key>(?:[^\\\\\\s=:]|\\\\.)++)"
            + "(?<between>[ \\t\\f]*+[=:]?[ \\t\\f]*+)(?<value>(?:[^\\\\\\r\\n]|\\\\\\r\\n|\\\\.)*+))", Pattern.DOTALL);
    private static final String QUOTED = "\"(?:[^\\\\\"]|\\\\.)*+\"";
    private static final String LIST = "\\[(?:" + QUOTED + ",? *+)++]";
    private static final Pattern ELEMENT = Pattern.compile("[^, ][^,]*+");
    private static final Pattern ENTRY = Pattern.compile(COMMENT + "(?<separator>---(?: # !)?)|(?<key>" + QUOTED
            + "|[\\w.-]++): (?<value>" + QUOTED + "|" + LIST
            + "|[^\\s#]*+)(?: # (?<before>[ \\t]*)key(?<between>[ \\t=:]*)value)?)",
            Pattern.DOTALL);
    private static final Pattern SPECIAL = Pattern.compile("\\\\.|[\"\\p{Cc}\\u2028\\u2029&&[^\\t\\r\\n]]",
            Pattern.DOTALL);
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:x(\\p{XDigit}{2})|.)");

    private PropertiesAsYaml() {}

    /** Returns YAML with the same properties. It is respelled if it has what YAML lacks, such as a duplicate key. */
    static String toYaml(String text) {
        return Stream.of(text, rewrite(DocumentFormat.PROPERTIES, text))
                .map(one -> PROPERTY.matcher(one).replaceAll(line -> Matcher.quoteReplacement(yamlLine(line))))
                .filter(yaml -> isSame(text, yaml)).findFirst()
                .orElseThrow(() -> new MalformedEntryException(ImportError
                        .of("has a properties file beside it that cannot be joined with it", "one file")));
    }

    /** Returns the properties file of a YAML text that may have been edited; empty if it has no such form. */
    static Optional<String> toProperties(String yaml) {
        return Optional.of(ENTRY.matcher(yaml).replaceAll(line -> Matcher.quoteReplacement(propertiesLine(line))))
                .filter(text -> isSame(text, yaml))
                .or(() -> Optional.of(rewrite(DocumentFormat.YAML, yaml)).filter(text -> isSame(text, yaml)));
    }

    private static String yamlLine(MatchResult line) {
        String indent = line.group("indent");
        String comment = line.group("comment");
        if (comment != null) {
            return line.group().matches("[#!]---")
                    ? (comment.startsWith("#") ? "---" : "--- # !")
                    : indent + comment.replaceFirst("^#*!", "#$0");
        }
        String spacing = indent + "key" + line.group("between") + "value";
        String key = line.group("key");
        String value = line.group("value");
        return (key.endsWith("[]")
                ? quote(key.substring(0, key.length() - 2)) + ": ["
                        + ELEMENT.matcher(value).replaceAll(one -> Matcher.quoteReplacement(quote(one.group()))) + "]"
                : quote(key) + ": " + quote(value))
                + (spacing.equals("key=value") ? "" : " # " + spacing);
    }

    private static String propertiesLine(MatchResult line) {
        if (line.group("comment") != null) {
            return line.group().replaceFirst("^(\\s*)#(#*!)", "$1$2");
        }
        if (line.group("separator") != null) {
            return line.group().endsWith("!") ? "!---" : "#---";
        }
        String value = line.group("value");
        boolean isList = value.matches(LIST);
        return Objects.requireNonNullElse(line.group("before"), "") + unquote(line.group("key")) + (isList ? "[]" : "")
                + Objects.requireNonNullElse(line.group("between"), "=") + (isList
                        ? Pattern.compile(QUOTED).matcher(value.substring(1, value.length() - 1))
                                .replaceAll(one -> Matcher.quoteReplacement(unquote(one.group())))
                        : unquote(value));
    }

    /** Properties may escape any character, which YAML writes by its code. */
    private static String quote(String text) {
        return '"' + SPECIAL.matcher(text).replaceAll(found -> {
            String one = found.group();
            int last = one.charAt(one.length() - 1);
            if (one.length() == 1) {
                return last == '"' ? "\\\\\"" : "\\\\u%04x".formatted(last);
            }
            return "tnrfu \\\r\n".indexOf(last) >= 0
                    ? Matcher.quoteReplacement(one)
                    : (last > 0xFF ? "\\\\u%04x" : "\\\\x%02x").formatted(last);
        }) + '"';
    }

    private static String unquote(String text) {
        return ESCAPE.matcher(text.replaceFirst("(?s)^([\"'])(.*)\\1$", "$2"))
                .replaceAll(found -> Matcher.quoteReplacement(found.group(1) == null
                        ? found.group().replace("\\\"", "\"")
                        : "\\" + (char) Integer.parseInt(found.group(1), 16)));
    }

    private static boolean isSame(String properties, String yaml) {
        Optional<List<List<List<String>>>> values = values(DocumentFormat.PROPERTIES, properties);
        return values.isPresent() && DocumentFormat.YAML.check(yaml).isEmpty()
                && values.equals(values(DocumentFormat.YAML, yaml));
    }

    private static Optional<List<List<List<String>>>> values(DocumentFormat format, String text) {
        return Optional.of(SpringDocuments.load(format, text)).filter(SpringDocuments::complete)
                .map(loaded -> loaded.documents().stream().map(document -> document.properties().values().stream()
                        .map(one -> List.of(one.path(), one.value())).toList()).toList());
    }

    /** Writes what Spring reads as {@code key=value}, with the comments above each property. */
    private static String rewrite(DocumentFormat from, String text) {
        List<String> lines = text.lines().toList();
        List<String> documents = new ArrayList<>();
        int done = 0;
        for (SpringDocument document : SpringDocuments.load(from, text).documents()) {
            PropertiesText result = new PropertiesText();
            // Spring ignores a separator that a comment follows.
            boolean mayComment = documents.isEmpty();
            for (DocumentProperty property : document.properties().values()) {
                for (; mayComment && done < Math.min(property.line(), lines.size()); done++) {
                    if (lines.get(done).matches("[#!](?!---).*")
                            && (done == 0 || !lines.get(done - 1).endsWith("\\"))) {
                        result.addComment(lines.get(done).replaceAll("\\p{Cc}", " "));
                    }
                }
                result.add(property.path(), property.value());
                mayComment = true;
            }
            documents.add(result.toString());
        }
        return String.join("#---\n", documents);
    }
}
