package dev.roster.server.protocol.config;

import dev.roster.server.problem.ProblemException;
import java.util.Map;

/**
 * Resolves {@code ${name}} and {@code ${name:default}} from an application's properties only. Unresolved placeholders
 * stay as they are. Spring's own resolver has no limits, and thirty lines can expand to gigabytes. Single use, not
 * thread-safe.
 */
final class PlaceholderResolver {

    private static final String START = "${";
    /** Limit (Spring Cloud Config): Length of a chain of placeholders. */
    private static final int MAX_DEPTH = 64;

    /** Maximum characters scanned per response; this also bounds the output. */
    private static final int MAX_WORK = 16 * 1024 * 1024;

    private final Map<String, Object> values;
    private int work;

    PlaceholderResolver(Map<String, Object> values) {
        this.values = values;
    }

    /** Resolves a text. One or two backslashes in front of a placeholder escape it, and are dropped. */
    String resolve(String text) {
        return text.contains(START) ? resolve(text, 0) : text;
    }

    private String resolve(String text, int depth) {
        spend(text.length());
        StringBuilder out = new StringBuilder();
        int done = 0;
        for (int start = text.indexOf(START); start >= 0; start = text.indexOf(START, done)) {
            int escapes = escapes(text, start);
            int inside = start + START.length();
            int end = escapes > 0 ? -1 : outsideBraces(text, inside, '}');
            out.append(text, done, start - escapes)
                    .append(end < 0 ? START : value(text.substring(inside, end), depth + 1));
            done = end < 0 ? inside : end + 1;
        }
        return out.append(text, done, text.length()).toString();
    }

    private String value(String placeholder, int depth) {
        if (depth > MAX_DEPTH) {
            throw refused("placeholders are circular, or nested more than " + MAX_DEPTH + " deep");
        }
        int colon = values.containsKey(placeholder) ? -1 : outsideBraces(placeholder, 0, ':');
        Object value = values.get(resolve(colon < 0 ? placeholder : placeholder.substring(0, colon), depth).strip());
        if (value != null) {
            return resolve(value.toString(), depth);
        }
        return colon < 0 ? START + placeholder + "}" : resolve(placeholder.substring(colon + 1), depth);
    }

    /** Returns the next index of a character outside braces, or -1. */
    private int outsideBraces(String text, int from, char wanted) {
        int open = 0;
        for (int at = from; at < text.length(); at++) {
            spend(1);
            char c = text.charAt(at);
            if (c == wanted && open == 0) {
                return at;
            } else if (c == '{') {
                open++;
            } else if (c == '}') {
                open--;
            }
        }
        return -1;
    }

    private static int escapes(String text, int start) {
        if (text.startsWith("\\\\", start - 2)) {
            return 2;
        }
        return text.startsWith("\\", start - 1) ? 1 : 0;
    }

    private void spend(int characters) {
        work += characters;
        if (work > MAX_WORK) {
            throw refused("placeholders expand beyond the size limit");
        }
    }

    private static ProblemException refused(String reason) {
        return ProblemException.invalidArgument("resolvePlaceholders", true, "false, or other properties: " + reason);
    }
}
