package dev.roster.internal;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A decoded text with its detected encoding. Detection tries, in order: a byte order mark, which is stripped; the zero
 * bytes of UTF-16 (as in YAML 1.2.2, 5.2, and RFC 4627, 3); valid UTF-8, which other encodings rarely are by chance;
 * the XML declaration; the caller's encoding. Nothing is guessed, since Latin-1 and GBK cannot be told apart.
 *
 * @param text the text
 * @param charset what it was read as
 */
public record DecodedText(String text, Charset charset) {
    private static final char REPLACEMENT = '\uFFFD';
    private static final int BUFFER_CHARACTERS = 8192;

    /** In a text in UTF-16 that is mostly ASCII every other byte is zero; in others hardly any. */
    private static final int BYTES_FOR_A_ZERO = 4;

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
                return new DecodedText(required(bytes, mark.bytes.length(), mark.charset()), mark.charset());
            }
        }
        if (hasZerosOfUtf16(bytes)) {
            return ofUtf16(bytes, said);
        }
        String text = decode(bytes, 0, StandardCharsets.UTF_8);
        if (text != null) {
            return new DecodedText(text, StandardCharsets.UTF_8);
        }
        Charset declared = declared(bytes);
        Charset other = declared == null ? said : declared;
        if (other == null) {
            throw malformed(bytes, 0, StandardCharsets.UTF_8);
        }
        return new DecodedText(required(bytes, 0, other), other);
    }

    /** Returns XML with its declaration changed to UTF-8, since the original encoding no longer applies. */
    public DecodedText declaringUtf8() {
        return charset.equals(StandardCharsets.UTF_8)
                ? this
                : new DecodedText(DECLARATION.matcher(text).replaceFirst("$1UTF-8"), charset);
    }

    private static boolean hasZerosOfUtf16(byte[] bytes) {
        int zeros = 0;
        for (byte one : bytes) {
            zeros += one == 0 ? 1 : 0;
        }
        return zeros > 0 && zeros * (long) BYTES_FOR_A_ZERO >= bytes.length;
    }

    private static DecodedText ofUtf16(byte[] bytes, @Nullable Charset said) {
        boolean beginsWithAscii = bytes.length > 1 && (bytes[0] == 0) != (bytes[1] == 0);
        Charset found = bytes[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
        if (beginsWithAscii) {
            String text = decode(bytes, 0, found);
            if (text != null && text.indexOf('\0') < 0) {
                return new DecodedText(text, found);
            }
        }
        if (said != null) {
            String text = decode(bytes, 0, said);
            if (text != null && text.indexOf('\0') < 0) {
                return new DecodedText(text, said);
            }
        }
        throw new MalformedTextException("has zero bytes, as text in UTF-16 without a byte-order mark", null, null);
    }

    private static @Nullable Charset declared(byte[] bytes) {
        Matcher declaration = DECLARATION.matcher(new String(bytes, 0, Math.min(bytes.length, MAX_DECLARATION_BYTES),
                StandardCharsets.ISO_8859_1));
        // A declared UTF encoding must be wrong: those have been tried already.
        return declaration.find() && !declaration.group(2).toUpperCase(Locale.ROOT).startsWith("UTF")
                && Charset.isSupported(declaration.group(2)) ? Charset.forName(declaration.group(2)) : null;
    }

    private static String required(byte[] bytes, int from, Charset charset) {
        String text = decode(bytes, from, charset);
        if (text == null) {
            throw malformed(bytes, from, charset);
        }
        return text;
    }

    private static @Nullable String decode(byte[] bytes, int from, Charset charset) {
        String text = new String(bytes, from, bytes.length - from, charset);
        if (text.indexOf(REPLACEMENT) < 0) {
            return text;
        }
        // U+FFFD may be a decoding error or a real character. Only then is the strict decode worth its memory.
        try {
            return charset.newDecoder().decode(ByteBuffer.wrap(bytes, from, bytes.length - from)).toString();
        } catch (CharacterCodingException e) {
            return null;
        }
    }

    /** Builds an error that locates the first invalid byte. */
    private static MalformedTextException malformed(byte[] bytes, int from, Charset charset) {
        CharsetDecoder decoder = charset.newDecoder();
        ByteBuffer input = ByteBuffer.wrap(bytes, from, bytes.length - from);
        CharBuffer output = CharBuffer.allocate(BUFFER_CHARACTERS);
        int line = 1;
        int column = 1;
        CoderResult result;
        do {
            result = decoder.decode(input, output, true);
            output.flip();
            while (output.hasRemaining()) {
                boolean ends = output.get() == '\n';
                line += ends ? 1 : 0;
                column = ends ? 1 : column + 1;
            }
            output.clear();
        } while (result.isOverflow());
        String found = input.hasRemaining()
                ? ": found the byte " + "%02X".formatted(Byte.toUnsignedInt(input.get()))
                : "";
        return new MalformedTextException("is not " + charset.name() + found, line, column);
    }
}
