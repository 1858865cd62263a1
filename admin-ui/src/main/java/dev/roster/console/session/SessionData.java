package dev.roster.console.session;

import dev.roster.console.provider.ProviderTokens;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * What a session holds. The server stores it as encrypted JSON, which consoles of two versions read during an upgrade:
 * add only optional fields to it and to its parts.
 *
 * @param provider null unless the user has signed in at the identity provider
 */
record SessionData(ConsoleUser user, @Nullable ProviderTokens provider) {
    /** Contains the number of the format, so that a console finds no session in a format that it does not know. */
    private static final String PURPOSE = "session 1";

    /** Format 2 is the same JSON in gzip. It is used only for tokens that list many groups. */
    private static final String COMPRESSED = "session 2";
    private static final int MAX_PLAIN_BYTES = 24 * 1024;

    /** A user knows the key, and so can store any data. */
    private static final int MAX_INFLATED_BYTES = 256 * 1024;
    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .enable(MapperFeature.INFER_RECORD_GETTERS_FROM_COMPONENTS_ONLY).build();

    String encrypt(SessionSecret secret) {
        byte[] json = JSON.writeValueAsBytes(this);
        return json.length <= MAX_PLAIN_BYTES
                ? secret.encrypt(PURPOSE, json)
                : secret.encrypt(COMPRESSED, deflate(json));
    }

    static Optional<SessionData> decrypt(SessionSecret secret, String text) {
        return secret.decrypt(PURPOSE, text).or(() -> secret.decrypt(COMPRESSED, text).flatMap(SessionData::inflate))
                .map(json -> JSON.readValue(json, SessionData.class));
    }

    private static byte[] deflate(byte[] json) {
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            out.write(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static Optional<byte[]> inflate(byte[] compressed) {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
            byte[] json = in.readNBytes(MAX_INFLATED_BYTES);
            return in.read() < 0 ? Optional.of(json) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
