package dev.roster.server.config.secret;

import dev.roster.internal.SecretPlaceholders;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentTexts;
import dev.roster.server.config.format.DocumentTexts.DocumentText;
import dev.roster.server.config.format.ParseCache;
import dev.roster.server.config.spring.SpringName;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Recognizes unencrypted passwords and keys by the names of their properties, or inside a URL or connection string. XML and plain text have none. */
public final class PlainPasswords {
    /** Every {@link #NAME} and {@link #EMBEDDED} password has one of these, so other documents need not be parsed. */
    private static final List<String> WORDS = List.of("pass", "pwd", "secret", "key", "token", "@", "bearer",
            "authorization");
    private static final Pattern NAME = Pattern.compile("(?:^pass|pass(?:words?|wd|phrase)|pwd|secret|token"
            + "|(?:api|secret|private|secretaccess|signing|encryption|account)keys?)$");
    /** After a URL's user, as a bearer token, or as a parameter of a JDBC URL, a connection string or a JAAS configuration. */
    private static final Pattern EMBEDDED = Pattern
            .compile(
                    "(?i)://[^\\s/:@]*+:(?![$#]?\\{)[^\\s/@]++@|^jdbc:oracle:\\w++:\\w++/(?![$#]?\\{)[^\\s@]++@|^Bearer [\\w.~+/=-]{16,}$"
                            + "|[?&;\\s](?:password|pwd|accountkey|sharedaccesskey)=[\"']?+(?![$#]?\\{)[^\\s&;\"']");

    private static final Pattern INDEXES = Pattern.compile("(?:\\.\\d{1,9}){1,9}$");
    /** A placeholder or expression, or a value that another tool has encrypted or hashed. */
    private static final Pattern INDIRECT = Pattern.compile("[$#]\\{|^\\{\\{|^@[\\w.-]+@$|^ENC\\(|^\\$2[aby]\\$"
            + "|^\\{(?:bcrypt|scrypt|argon2|pbkdf2|sha256)[^}]{0,40}}");
    /** What properties such as {@code show-password}, {@code paths.reset-password} and {@code private-key} often have. */
    private static final Pattern SETTING = Pattern
            .compile("(?i:true|false|null|none)|\\[]|\\{}|(?:classpath|file):.*|https?://[^@]*|\\.?/[a-z0-9/._*{}-]*");
    /** The value of the HTTP header {@code Authorization}. */
    private static final Pattern CREDENTIALS = Pattern.compile("[\\w-]+ \\S+");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,7}");

    private static final ParseCache.Reader<List<DocumentText>> FOUND = new ParseCache.Reader<>(PlainPasswords::search,
            texts -> texts.stream().mapToLong(DocumentText::bytes).sum());

    private PlainPasswords() {}

    /** Returns the plain passwords of a valid document. */
    public static List<DocumentText> find(DocumentFormat format, String content) {
        return FOUND.read(format, content);
    }

    private static List<DocumentText> search(DocumentFormat format, String content) {
        return WORDS.stream().anyMatch(content.toLowerCase(Locale.ROOT)::contains)
                ? DocumentTexts.select(format, content, (_, path, value) -> isOne(path, value)).texts()
                : List.of();
    }

    private static boolean isOne(String path, String value) {
        if (SecretText.exposes(value) && EMBEDDED.matcher(value).find()) {
            return true;
        }
        String name = SpringName.of(path).path();
        String shown = SecretPlaceholders.defaultOf(value).orElse(value);
        boolean named = NAME.matcher(lastPart(name)).find() || name.equals("encrypt.key")
                || (lastPart(name).equals("authorization") && CREDENTIALS.matcher(shown).matches());
        return named && isLiteral(value) && !SETTING.matcher(shown).matches()
                && !name.startsWith("logging.level.") && !(name.endsWith("token") && NUMBER.matcher(shown).matches());
    }

    /** Returns whether a value stands in the document itself, where every reader sees it. */
    public static boolean isLiteral(String value) {
        String shown = SecretPlaceholders.defaultOf(value).orElse(value);
        return SecretText.exposes(shown) && !shown.isBlank() && !INDIRECT.matcher(shown).find();
    }

    /** Returns the last segment of a normalized name, which for an element is that of its list. */
    static String lastPart(String name) {
        String list = INDEXES.matcher(name).replaceFirst("");
        return list.substring(list.lastIndexOf('.') + 1);
    }

    /** Returns a document with the marker of a secret before some of its values, as they are written. */
    public static String mark(DocumentFormat format, String content, List<DocumentText> passwords) {
        return KeptSecrets.rewrite(format, content, passwords.stream().map(one -> new DocumentText(one.path(),
                SecretText.asWritten(format, content, one), one.start(), one.end(), one.line(), one.column())).toList(),
                value -> SecretText.MARK + value);
    }

    /** Returns a published document with all its plain passwords marked, so that clients get the same values. */
    public static String markAll(String item, DocumentFormat format, String content) {
        String text = DocumentTexts.withoutAnchors(content, find(format, content));
        List<DocumentText> passwords = find(format, text);
        passwords.forEach(password -> requireExact(item, format, text, password));
        return mark(format, text, passwords);
    }

    /** Rejects a value that would change for some clients if it were encrypted. */
    public static void requireExact(String item, DocumentFormat format, String content, DocumentText value) {
        if (!SecretText.asWritten(format, content, value).equals(value.value())) {
            throw new InvalidArgumentException("items", item,
                    "quotes around " + value.path() + " in " + item + ", line " + value.line()
                            + ", because Spring reads it as another value than is written");
        }
    }
}
