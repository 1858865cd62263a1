package dev.roster.api.kv;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** How JSON carries values, which are bytes: text as {@code value}, anything else as {@code valueBase64} (RFC 4648, section 4). */
public final class ValueText {
    private ValueText() {}

    /** Returns a value as text; null if it is not UTF-8, or has control characters other than tabs and line ends. */
    public static @Nullable String of(byte[] value) {
        for (byte one : value) {
            if (one >= 0 && one < ' ' && one != '\t' && one != '\n' && one != '\r') {
                return null;
            }
        }
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(value)).toString();
        } catch (CharacterCodingException e) {
            return null;
        }
    }

    /** Returns a value in base64. */
    public static String base64(byte[] value) {
        return Base64.getEncoder().encodeToString(value);
    }

    /**
     * Returns the bytes of whichever form is given, none if neither is.
     *
     * @throws IllegalArgumentException if {@code base64} is not base64
     */
    public static byte[] bytes(@Nullable String text, @Nullable String base64) {
        if (text != null) {
            return text.getBytes(StandardCharsets.UTF_8);
        }
        return base64 == null ? new byte[0] : Base64.getDecoder().decode(base64);
    }
}
