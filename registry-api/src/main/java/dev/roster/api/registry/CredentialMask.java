package dev.roster.api.registry;

import java.util.List;
import java.util.regex.Pattern;

/** Masks what looks like a credential in an error message. A secret without a recognizable form or label remains. */
final class CredentialMask {
    private static final String MASK = "***";

    /** Bounds the work of the patterns. */
    private static final int MAX_INPUT_CHARACTERS = 2000;

    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp} ]+");

    /** In each, group 1 is kept and the rest of the match is masked. */
    private static final List<Pattern> CREDENTIALS = List.of(
            Pattern.compile("(-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----).*"),
            // The user information of a URL, up to the last @, since passwords often contain one unescaped.
            Pattern.compile("(://)\\S+(?=@)"),
            Pattern.compile("(?i)(jdbc:oracle:\\w+:)[^\\s@]+(?=@)"),
            Pattern.compile("(?i)(\\b(?:bearer|basic) )[\\w.~+/=-]{8,}"),
            Pattern.compile(
                    "(?i)((?:password|passwd|passphrase|pwd|\\bpass|secret|token|credential|authorization|cookie"
                            + "|signature|\\bsig|(?:api|access|account|private)[-_.]?key)[\\w.-]{0,20}[\"']? ?[=:] ?)"
                            + "(?:\\*{3}(?=[;,])|\"[^\"]*\"?|'[^']*'?|\\{[^}]*}?|(?:(?:bearer|basic) )?\\S+)"),
            // Tokens of Roster, JWTs, and the keys of AWS, GitHub and Vault.
            Pattern.compile("()\\b(?:rst_[\\w.-]+|eyJ[\\w-]{8,}[\\w.-]*|A[KS]IA[A-Z0-9]{16}|gh[pousr]_\\w{20,}"
                    + "|hvs\\.[\\w-]{20,})"));

    private CredentialMask() {}

    /** Returns one masked line of at most {@code maxCharacters}. */
    static String apply(String text, int maxCharacters) {
        boolean tooLong = text.length() > MAX_INPUT_CHARACTERS;
        String line = UNPRINTABLE.matcher(tooLong ? text.substring(0, MAX_INPUT_CHARACTERS) : text).replaceAll(" ");
        if (tooLong) {
            // A word that was cut may be a credential that the patterns no longer recognize.
            line = line.substring(0, line.lastIndexOf(' ') + 1) + '…';
        }
        for (Pattern credential : CREDENTIALS) {
            line = credential.matcher(line).replaceAll("$1" + MASK);
        }
        line = line.strip();
        if (line.length() <= maxCharacters) {
            return line;
        }
        int end = maxCharacters - (Character.isHighSurrogate(line.charAt(maxCharacters - 2)) ? 2 : 1);
        return line.substring(0, end) + '…';
    }
}
