package dev.roster.server.protocol.nacos.config;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.nacos.NacosItems;
import dev.roster.server.config.nacos.NacosItems.Document;
import dev.roster.server.config.nacos.NacosItems.Reading;
import dev.roster.server.protocol.nacos.Json;
import dev.roster.server.protocol.nacos.Responses;
import dev.roster.server.protocol.port.Response;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.ToIntFunction;
import tools.jackson.core.io.SerializedString;
import tools.jackson.databind.util.RawValue;

/** Decrypts, hashes and encodes a document once for all clients with the same right to its secrets. Thread-safe. */
final class ConfigContents {
    private static final int MAX_DIGESTS = 20_000;
    private static final long MAX_BYTES = 16L * 1024 * 1024;
    private static final int ENTRY_BYTES = 2048;
    /** Eviction favors entries that were read often, so old versions would otherwise keep new ones out. */
    private static final Duration LIFETIME = Duration.ofMinutes(1);

    private final Cache<Shown, String> digests = Caffeine.newBuilder().maximumSize(MAX_DIGESTS).executor(Runnable::run)
            .build();
    private final Cache<Shown, Response> texts = cache(text -> text.body().length);
    private final Cache<Shown, SerializedString> literals = cache(
            literal -> 2 * literal.charLength() + literal.asUnquotedUTF8().length);

    /** A denial is not cached, so a document with secrets has no entry for callers who may not read them. */
    private record Shown(ItemKey item, String contentHash, long values, DocumentFormat format, boolean withSecrets) {
        Shown(Reading reading, Document document) {
            this(document.item(), document.entry().contentHash(), reading.valuesRevision(document),
                    document.entry().format(), reading.showsSecrets());
        }
    }

    private static <V> Cache<Shown, V> cache(ToIntFunction<V> bytes) {
        return Caffeine.newBuilder().executor(Runnable::run).expireAfterWrite(LIFETIME).maximumWeight(MAX_BYTES)
                .weigher((Shown _, V value) -> ENTRY_BYTES + bytes.applyAsInt(value)).build();
    }

    String md5(Reading reading, Document document) {
        return digests.get(new Shown(reading, document), _ -> NacosItems.md5(reading.content(document)));
    }

    Response text(Reading reading, Document document) {
        return texts.get(new Shown(reading, document), _ -> Responses.text(reading.content(document)));
    }

    /** Returns the content as a JSON string. */
    RawValue json(Reading reading, Document document) {
        return new RawValue(literals.get(new Shown(reading, document),
                _ -> new SerializedString(new String(Json.bytes(reading.content(document)), StandardCharsets.UTF_8))));
    }
}
