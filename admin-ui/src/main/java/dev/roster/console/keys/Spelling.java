package dev.roster.console.keys;

import dev.roster.api.kv.ValueText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How a field carries a value. Browsers send every line end as CR LF, so the form has to say which ones the value has. */
enum Spelling {
    /** UTF-8, with LF at line ends. */
    TEXT,
    /** UTF-8, with CR LF at line ends. */
    CRLF,
    /** Any bytes. */
    BASE64;

    /** A form has 4 MiB at most. Percent-encoding makes the largest texts larger than that, and than their base64. */
    private static final int MAX_FIELD_BYTES = 4_000_000;
    private static final Pattern LINE_END = Pattern.compile("\\r\\n?|\\n");
    private static final Pattern SPACE = Pattern.compile("\\s+");

    /** The most readable one by which a value comes back from a form byte for byte. */
    static Spelling of(byte[] value) {
        String text = ValueText.of(value);
        return text == null
                || URLEncoder.encode(text.replace("\n", "\r\n"), StandardCharsets.UTF_8).length() > MAX_FIELD_BYTES
                        ? BASE64
                        : Stream.of(TEXT, CRLF).filter(spelling -> Arrays.equals(spelling.read(text), value))
                                .findFirst()
                                .orElse(BASE64);
    }

    String write(byte[] value) {
        return this == BASE64
                ? Base64.getMimeEncoder().encodeToString(value)
                : new String(value, StandardCharsets.UTF_8);
    }

    /** @throws IllegalArgumentException if it should be base64, and is not */
    byte[] read(String field) {
        return this == BASE64
                ? Base64.getDecoder().decode(SPACE.matcher(field).replaceAll(""))
                : LINE_END.matcher(field).replaceAll(this == CRLF ? "\r\n" : "\n").getBytes(StandardCharsets.UTF_8);
    }
}
