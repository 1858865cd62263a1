package dev.roster.api.kv;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How the API encodes keys and prefixes, which are bytes: as their UTF-8, in which {@code \xNN} stands for the byte
 * with these two hexadecimal digits. Any other backslash is literal, so nearly every key is unchanged.
 */
public final class KeyText {
    private static final Pattern ESCAPE = Pattern.compile("\\\\x(\\p{XDigit}{2})");

    /** What would be read as an escape, what cannot be seen, and what in a query is taken for damage. */
    private static final Pattern TO_ESCAPE = Pattern.compile("\\\\(?=x\\p{XDigit}{2})|[\\p{Cc}\\x{FFFD}]");

    private static final HexFormat ESCAPED = HexFormat.of().withPrefix("\\x");

    private KeyText() {}

    /** Encodes a key, so that {@link #bytes} decodes it. */
    public static String of(byte[] key) {
        StringBuilder text = new StringBuilder(key.length);
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer rest = ByteBuffer.wrap(key);
        CharBuffer readable = CharBuffer.allocate(key.length);
        while (rest.hasRemaining()) {
            decoder.reset().decode(rest, readable.clear(), true);
            text.append(TO_ESCAPE.matcher(readable.flip()).replaceAll(found -> Matcher
                    .quoteReplacement(ESCAPED.formatHex(found.group().getBytes(StandardCharsets.UTF_8)))));
            if (rest.hasRemaining()) {
                text.append(ESCAPED.formatHex(new byte[]{rest.get()}));
            }
        }
        return text.toString();
    }

    /** Decodes a text into the bytes of its key. */
    public static byte[] bytes(String text) {
        ByteArrayOutputStream key = new ByteArrayOutputStream(text.length());
        int end = 0;
        for (Matcher escape = ESCAPE.matcher(text); escape.find(); end = escape.end()) {
            key.writeBytes(text.substring(end, escape.start()).getBytes(StandardCharsets.UTF_8));
            key.write(HexFormat.fromHexDigits(escape.group(1)));
        }
        key.writeBytes(text.substring(end).getBytes(StandardCharsets.UTF_8));
        return key.toByteArray();
    }
}
