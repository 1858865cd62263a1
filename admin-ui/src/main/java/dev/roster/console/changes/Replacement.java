package dev.roster.console.changes;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Puts one text in the place of another. Case matters, and encrypted values are left alone.
 *
 * @param value what is looked for, not empty
 * @param inside whether also within a longer word or number, as {@code 10.0.0.1} is within {@code 10.0.0.12}
 */
record Replacement(String value, String with, boolean inside) {
    /** What the search of the API takes. */
    static final int MAX_CHARACTERS = 200;

    private static final int CONTEXT_CHARACTERS = 60;
    private static final String WORD = "[\\p{L}\\p{N}_-]";
    private static final String ENCRYPTED = "\\{cipher}[\\w.-]*+|\\{/cipher}";

    /** Where the value stands, with what its line has to the left and the right of it. */
    record Place(long line, String left, String right) {}

    public boolean valid() {
        return !value.isBlank() && value.length() <= MAX_CHARACTERS && with.length() <= MAX_CHARACTERS;
    }

    long count(String document) {
        return matches(document).count();
    }

    /** The size in UTF-8 of what {@link #apply} would return, which may be too large to make. */
    long bytesAfter(String document) {
        return bytes(document) + count(document) * (bytes(with) - bytes(value));
    }

    String apply(String document) {
        return pattern().matcher(document)
                .replaceAll(match -> match.group(1) == null ? "$0" : Matcher.quoteReplacement(with));
    }

    List<Place> places(String document, int limit) {
        return matches(document).limit(limit).map(match -> {
            String left = document.substring(Math.max(0, match.start() - CONTEXT_CHARACTERS), match.start());
            String right = document.substring(match.end(),
                    Math.min(document.length(), match.end() + CONTEXT_CHARACTERS));
            return new Place(1 + document.chars().limit(match.start()).filter(c -> c == '\n').count(),
                    left.substring(left.lastIndexOf('\n') + 1).stripLeading(), right.lines().findFirst().orElse(""));
        }).toList();
    }

    private Stream<MatchResult> matches(String document) {
        return pattern().matcher(document).results().filter(match -> match.group(1) != null);
    }

    private Pattern pattern() {
        String before = !inside && Character.isLetterOrDigit(value.codePointAt(0)) ? "(?<!" + WORD + ")" : "";
        String after = !inside && Character.isLetterOrDigit(value.codePointBefore(value.length()))
                ? "(?!" + WORD + ")"
                : "";
        return Pattern.compile(ENCRYPTED + "|" + before + "(" + Pattern.quote(value) + ")" + after);
    }

    private static long bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
