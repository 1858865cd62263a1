package dev.roster.internal;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A text with its encoding: that of its byte order mark, which is stripped, else UTF-8. For bytes that are not UTF-8,
 * an XML declaration or the caller names it. Nothing is guessed.
 *
 * @param text the text
 * @param charset what it was read as
 */
public record DecodedText(String text, Charset charset) {
    private static final int MAX_DECLARATION_BYTES = 256;
    private static final Pattern DECLARATION = Pattern
            .compile("\\A(<\\?xml\\s[^>]{0,200}?\\bencoding\\s{0,9}=\\s{0,9}[\"'])([A-Za-z][A-Za-z0-9._-]{0,63})");

    /** Byte order marks, longer ones first. */
    private enum Mark {
        UTF_32LE("\u00FF\u00FE\0\0"), UTF_32BE("\0\0\u00FE\u00FF"), UTF_8("\u00EF\u00BB\u00BF"), UTF_16LE(
                "\u00FF\u00FE"), UTF_16BE("\u00FE\u00FF");

        /** A character for each byte. */
        private final String bytes;

        Mark(String bytes) {
            this.bytes = bytes;
        }

        Charset charset() {
            return Charset.forName(name().replace('_', '-'));
        }

        boolean isAtBeginOf(byte[] text) {
            return text.length >= bytes.length()
                    && new String(text, 0, bytes.length(), StandardCharsets.ISO_8859_1).equals(bytes);
        }
    }

    /**
     * Decodes a text.
     *
     * @param said the fallback encoding for unmarked text that is not UTF-8, null if not given
     * @throws MalformedTextException if it is in none of these
     */
    public static DecodedText of(byte[] bytes, @Nullable Charset said) {
        for (Mark mark : Mark.values()) {
            if (mark.isAtBeginOf(bytes)) {
                return decode(bytes, mark.bytes.length(), mark.charset());
            }
        }
        try {
            return decode(bytes, 0, StandardCharsets.UTF_8);
        } catch (MalformedTextException e) {
            Charset other = Optional.ofNullable(declared(bytes)).orElse(said);
            if (other == null) {
                throw e;
            }
            return decode(bytes, 0, other);
        }
    }

    /** Returns XML with its declaration changed to UTF-8, since the original encoding no longer applies. */
    public DecodedText declaringUtf8() {
        return charset.equals(StandardCharsets.UTF_8)
                ? this
                : new DecodedText(DECLARATION.matcher(text).replaceFirst("$1UTF-8"), charset);
    }

    private static @Nullable Charset declared(byte[] bytes) {
        Matcher declaration = DECLARATION.matcher(new String(bytes, 0, Math.min(bytes.length, MAX_DECLARATION_BYTES),
                StandardCharsets.ISO_8859_1));
        // A declared UTF encoding must be wrong: those have been tried already.
        return declaration.find() && !declaration.group(2).toUpperCase(Locale.ROOT).startsWith("UTF")
                && Charset.isSupported(declaration.group(2)) ? Charset.forName(declaration.group(2)) : null;
    }

    private static DecodedText decode(byte[] bytes, int from, Charset charset) {
        ByteBuffer input = ByteBuffer.wrap(bytes, from, bytes.length - from);
        try {
            String text = charset.newDecoder().decode(input).toString();
            // UTF-16 is often valid UTF-8 too, and would give properties with a zero in every name.
            if (text.startsWith("\0") || text.startsWith("\0", 1)) {
                throw new MalformedTextException("has zero bytes, as text in UTF-16 without a byte-order mark", null,
                        null);
            }
            return new DecodedText(text, charset);
        } catch (CharacterCodingException e) {
            String before = new String(bytes, from, input.position() - from, charset);
            throw new MalformedTextException(
                    "is not " + charset.name()
                            + (input.hasRemaining() ? ": found the byte %02X".formatted(input.get()) : ""),
                    (int) before.chars().filter(c -> c == '\n').count() + 1,
                    before.length() - before.lastIndexOf('\n'));
        }
    }
}
