package dev.roster.server.settings;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads settings that say where a member posts something, and with which credentials. Any of them may be a secret, so what is wrong is
 * refused with an {@link IllegalArgumentException} that names the property, has no cause, and never shows the value.
 */
final class OutgoingCalls {
    private static final int MAX_FILE_BYTES = 16 * 1024;

    private OutgoingCalls() {}

    static URI url(String property, String text) {
        return parse(text.strip())
                .filter(url -> ("https".equals(url.getScheme()) || "http".equals(url.getScheme()))
                        && url.getHost() != null && url.getPort() <= 65_535 && url.getRawUserInfo() == null)
                .orElseThrow(() -> new IllegalArgumentException(
                        property + " is not a URL of the form https://host/path or http://host/path, without user and password"));
    }

    private static Optional<URI> parse(String text) {
        try {
            return Optional.of(new URI(text));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    static void require(String property, @Nullable Object value, String pattern, String expected) {
        if (value == null || !value.toString().matches(pattern)) {
            throw new IllegalArgumentException(
                    property + (value == null ? " is not set" : " is not valid") + ", expected " + expected);
        }
    }

    static String headerValue(String property, String text) {
        if (text.isEmpty() || !text.chars().allMatch(c -> c >= ' ' && c <= '~')) {
            throw new IllegalArgumentException(property + " has a header's value that is not one line of ASCII");
        }
        return text;
    }

    /** Returns what a file holds, without the white space around it. */
    static String read(String property, Path file) {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_FILE_BYTES + 1);
        } catch (IOException e) {
            bytes = new byte[0];
        }
        String text = new String(bytes, StandardCharsets.UTF_8).strip();
        if (text.isEmpty() || bytes.length > MAX_FILE_BYTES) {
            throw new IllegalArgumentException(
                    property + " is " + file
                            + ", expected a file that the server can read, not empty and of at most 16 KB");
        }
        return text;
    }
}
