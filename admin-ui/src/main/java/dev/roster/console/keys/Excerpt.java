package dev.roster.console.keys;

import dev.roster.api.kv.KeyEntry;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.StringJoiner;

/**
 * The beginning of a value, to be read.
 *
 * @param text the value itself, or a hex dump
 * @param bytes how many of them it shows
 */
record Excerpt(String text, boolean binary, int bytes, boolean whole) {
    /** Of a text. The page that shows it is asked for every few seconds. */
    static final int MAX_BYTES = 32 * 1024;

    private static final int MAX_DUMPED_BYTES = 1024;
    /** As many as fit beside the tree, and on a phone. */
    private static final int BYTES_A_LINE = 8;

    static Excerpt of(KeyEntry entry) {
        byte[] value = entry.bytes();
        String text = entry.value();
        int shown = text == null ? Math.min(value.length, MAX_DUMPED_BYTES) : value.length;
        return new Excerpt(text == null ? dump(value, shown) : text, text == null, shown, shown == entry.size());
    }

    private static String dump(byte[] value, int length) {
        StringJoiner lines = new StringJoiner("\n");
        for (int from = 0; from < length; from += BYTES_A_LINE) {
            int to = Math.min(length, from + BYTES_A_LINE);
            lines.add("%04x  %-23s  %s".formatted(from, HexFormat.ofDelimiter(" ").formatHex(value, from, to),
                    new String(value, from, to - from, StandardCharsets.ISO_8859_1).replaceAll("[^ -~]", ".")));
        }
        return lines.toString();
    }
}
