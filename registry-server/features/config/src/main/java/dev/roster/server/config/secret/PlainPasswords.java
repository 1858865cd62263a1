package dev.roster.server.config.secret;

import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentTexts;
import dev.roster.server.config.format.DocumentTexts.DocumentText;
import dev.roster.server.config.spring.SpringName;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Recognizes unencrypted passwords and keys by the names of their properties. XML and plain text have none. */
public final class PlainPasswords {
    /** Every {@link #NAME} has one of these, so other documents need not be parsed. */
    private static final List<String> WORDS = List.of("pass", "pwd", "secret", "key", "token");
    private static final Pattern NAME = Pattern.compile("(?:pass(?:words?|wd|phrase)|pwd|secret|token"
            + "|(?:api|secret|private|secretaccess|signing|encryption)keys?)$");
    private static final Pattern INDEXES = Pattern.compile("(?:\\.\\d{1,9}){1,9}$");
    /** A placeholder or expression, or a value that another tool has encrypted or hashed. */
    private static final Pattern INDIRECT = Pattern.compile("[$#]\\{|^\\{\\{|^@[\\w.-]+@$|^ENC\\(|^\\$2[aby]\\$"
            + "|^\\{(?:bcrypt|scrypt|argon2|pbkdf2|sha256)[^}]{0,40}}");
    /** What properties such as {@code show-password}, {@code paths.reset-password} and {@code private-key} often have. */
    private static final Pattern SETTING = Pattern
            .compile("(?i:true|false|null|none)|\\[]|\\{}|(?:classpath|file):.*|https?://[^@]*|\\.?/[a-z0-9/._*{}-]*");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,7}");

    private PlainPasswords() {}

    /** Returns the plain passwords of a valid document. */
    public static List<DocumentText> find(DocumentFormat format, String content) {
        return WORDS.stream().anyMatch(content.toLowerCase(Locale.ROOT)::contains)
                ? DocumentTexts.select(format, content, (_, path, value) -> isOne(path, value)).texts()
                : List.of();
    }

    private static boolean isOne(String path, String value) {
        String name = SpringName.of(path).path();
        return NAME.matcher(lastPart(name)).find() && isLiteral(value) && !SETTING.matcher(value).matches()
                && !name.startsWith("logging.level.") && !(name.endsWith("token") && NUMBER.matcher(value).matches());
    }

    /** Returns whether a value stands in the document itself, where every reader sees it. */
    public static boolean isLiteral(String value) {
        return SecretText.exposes(value) && !value.isBlank() && !INDIRECT.matcher(value).find();
    }

    /** Returns the last segment of a normalized name, which for an element is that of its list. */
    static String lastPart(String name) {
        String list = INDEXES.matcher(name).replaceFirst("");
        return list.substring(list.lastIndexOf('.') + 1);
    }

    /** Returns a document with the marker of a secret before some of its values. */
    public static String mark(DocumentFormat format, String content, List<DocumentText> passwords) {
        return KeptSecrets.rewrite(format, content, passwords, value -> SecretText.MARK + value);
    }
}
