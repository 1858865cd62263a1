package dev.roster.server.config.spring;

import dev.roster.server.config.format.DocumentFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes, without parsing it again, a valid text that Spring Boot can load and that has no activation conditions.
 * Any other text is left to Boot's own loader.
 */
final class SimpleText {
    /** A key that YAML reads as a string. */
    private static final String KEY = "(?!(?i:null|true|false|yes|no|on|off):)[A-Za-z][\\w.-]*+:";
    /** The start of a scalar that has no tag or anchor. */
    private static final String SCALAR = "[\\w\\p{L}\"'$/]";
    /** An empty line, a comment, a key with or without a scalar, or a scalar in a list. */
    private static final Pattern YAML_LINE = Pattern.compile(
            " *+(?:#.*+|(?:- ++)?" + KEY + "(?: ++(?:" + SCALAR + ".*+)?)?|- ++(?!.*:(?:\\s|$))" + SCALAR + ".*+)?");

    private SimpleText() {}

    /** Needs a text that has passed {@link DocumentFormat#check}. False is inconclusive. */
    static boolean matches(DocumentFormat format, String content) {
        return content.indexOf('\\') < 0 && switch (format) {
            case PROPERTIES -> content.lines().noneMatch(SpringDocument::isTelling);
            case YAML -> isSimpleYaml(content);
            default -> false;
        };
    }

    private static boolean isSimpleYaml(String content) {
        Matcher simple = YAML_LINE.matcher("");
        boolean afterSpring = false;
        for (String line : content.lines().toList()) {
            if (!simple.reset(line).matches() || SpringDocument.isTelling(line)
                    || (afterSpring && SpringDocument.isTelling("spring" + line))) {
                return false;
            }
            afterSpring = afterSpring || SpringDocument.leadingLetters(line).startsWith("spring");
        }
        return true;
    }
}
