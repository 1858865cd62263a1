package dev.roster.server.protocol.consul;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamConstraintsException;

/** Describes syntax errors. The parser's own messages name its settings, and repeat text that may be a secret. */
final class JsonErrors {
    private static final Pattern CHARACTER = Pattern
            .compile("^(?:Unexpected|Illegal)[a-z ]* character \\(.*?code (\\d{1,5})");

    private JsonErrors() {}

    /** Returns the cause with line and column. */
    static String describe(JacksonException e, int maxTokens) {
        if (e instanceof StreamConstraintsException) {
            return "too large or too deeply nested, expected JSON of at most " + maxTokens + " tokens";
        }
        var at = e.getLocation();
        return (at == null ? "" : "line " + at.getLineNr() + ", column " + at.getColumnNr() + ": ")
                + cause(String.valueOf(e.getOriginalMessage()));
    }

    private static String cause(String message) {
        Matcher character = CHARACTER.matcher(message);
        if (character.find()) {
            return unexpected(Integer.parseInt(character.group(1)));
        }
        if (message.startsWith("Duplicate")) {
            return "%.100s, expected each key once".formatted(message);
        }
        if (message.startsWith("Unexpected end") || message.startsWith("Unexpected close")) {
            return "the brackets or quotes do not match, or the text is cut off";
        }
        if (message.startsWith("Trailing")) {
            return "a second value, expected only one";
        }
        if (message.startsWith("Invalid UTF")) {
            return "expected UTF-8";
        }
        return message.startsWith("Unrecognized character escape")
                ? "an unknown escape; write a backslash as \\\\"
                : "expected a string in double quotes, a number, true, false or null";
    }

    private static String unexpected(int character) {
        return switch (character) {
            case '}', ']' -> "a trailing comma or a missing value before " + (char) character;
            case '/', '#' -> "a comment, which JSON does not allow";
            case '"', '{', '[' -> "a missing comma or colon before " + (char) character;
            case '\'', '“', '”', '„', '‘', '’' -> "the quote " + (char) character + ", expected \"";
            default -> Character.isLetter(character)
                    ? "text without double quotes"
                    : "unexpected character U+%04X %s".formatted(character, Character.getName(character));
        };
    }
}
