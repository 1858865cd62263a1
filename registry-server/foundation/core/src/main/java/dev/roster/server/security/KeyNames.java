package dev.roster.server.security;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Text encoding of binary keys for grants, error messages and the audit log. Printable ASCII is kept; all other bytes,
 * space, {@code %} and {@code *} are percent-encoded. The encoding preserves prefixes in both directions, so a trailing
 * {@code *} can denote a prefix.
 */
public final class KeyNames {

    /**
     * Limit (Security): Characters of the percent-encoded key in a grant.
     *
     * <p>Up to 200 grants share one stored value.
     */
    static final int MAX_CHARACTERS = 512;

    private static final HexFormat HEX = HexFormat.of().withUpperCase();
    private static final Pattern FLAW = Pattern.compile("\\*|%(?!\\p{XDigit}{2})|\\p{Cs}");

    private KeyNames() {}

    /** Returns the name of a key. */
    public static String of(Key key) {
        StringBuilder name = new StringBuilder(key.size());
        for (byte one : key.toBytes()) {
            if (one > ' ' && one <= '~' && one != '%' && one != '*') {
                name.append((char) one);
            } else {
                HEX.toHexDigits(name.append('%'), one);
            }
        }
        return name.toString();
    }

    /**
     * Returns the name of a range: {@code a}, {@code a*}, {@code *}, or, for display only, {@code a up to c} and
     * {@code a and all after it}.
     */
    public static String of(KeyRange range) {
        if (range.equals(KeyRange.ALL)) {
            return "*";
        }
        String from = of(range.from());
        if (range.isSingleKey()) {
            return from;
        }
        if (isPrefix(range)) {
            return from + '*';
        }
        Key to = range.to();
        return to == null ? from + " and all after it" : from + " up to " + of(to);
    }

    static boolean isPrefix(KeyRange range) {
        return range.equals(KeyRange.prefix(range.from()));
    }

    /**
     * Parses the name of a key or prefix. Unescaped characters that {@link #of} would escape are read as UTF-8.
     *
     * @throws InvalidArgumentException if it is malformed, field {@code name}
     */
    static KeyRange parse(String name) {
        boolean prefix = name.endsWith("*");
        String stem = prefix ? name.substring(0, name.length() - 1) : name;
        if (!stem.isEmpty() && stem.length() <= MAX_CHARACTERS && !FLAW.matcher(stem).find()) {
            Key key = decode(stem);
            if (of(key).length() <= MAX_CHARACTERS) {
                return prefix ? KeyRange.prefix(key) : KeyRange.of(key);
            }
        }
        throw new InvalidArgumentException("name", name,
                "a key, or a prefix followed by * (/orders/*), of at most "
                        + MAX_CHARACTERS
                        + " characters; write %2A for a * in a key, %25 for a %, and any other byte likewise");
    }

    private static Key decode(String stem) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int from = 0;
        for (int escape = stem.indexOf('%'); escape >= 0; escape = stem.indexOf('%', from)) {
            bytes.writeBytes(stem.substring(from, escape).getBytes(StandardCharsets.UTF_8));
            from = escape + 3;
            bytes.write(HexFormat.fromHexDigits(stem, escape + 1, from));
        }
        bytes.writeBytes(stem.substring(from).getBytes(StandardCharsets.UTF_8));
        return Key.of(bytes.toByteArray());
    }
}
