package dev.roster.server.config.effective;

import dev.roster.server.config.Release;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.spring.SpringDocuments;
import dev.roster.server.platform.Sha256;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An LRU cache of parsed documents: all instances of an application request the same ones, and parsing would dominate
 * the work. Keyed by format and hash, independent of the item. Content that does not match its hash has plaintext
 * secrets and is not cached. Thread-safe.
 */
final class ReadDocuments {

    private static final int TEXT_BYTES = 500;
    private static final int PROPERTY_BYTES = 320;

    private final int maxWeight;

    /** In the order of their last use. Guarded by itself, as is {@link #weight}. */
    private final Map<Document, SpringDocuments> kept = new LinkedHashMap<>(16, 0.75f, true);
    private int weight;

    private record Document(DocumentFormat format, String hash) {}

    /**
     * Creates an empty cache.
     *
     * @param maxWeight its capacity, in bytes as counted by {@link #weight}
     */
    ReadDocuments(int maxWeight) {
        this.maxWeight = maxWeight;
    }

    /** Returns the properties of a version. */
    SpringDocuments read(Release release) {
        DocumentFormat format = release.entry().format();
        String hash = Sha256.hex(release.content());
        if (!hash.equals(release.entry().contentHash())) {
            return SpringDocuments.load(format, release.content());
        }
        Document document = new Document(format, hash);
        SpringDocuments known = find(document);
        if (known != null) {
            return known;
        }
        SpringDocuments read = SpringDocuments.load(format, release.content());
        keep(document, read);
        return read;
    }

    private @Nullable SpringDocuments find(Document document) {
        synchronized (kept) {
            return kept.get(document);
        }
    }

    private void keep(Document document, SpringDocuments read) {
        synchronized (kept) {
            if (weight(read) <= maxWeight && kept.putIfAbsent(document, read) == null) {
                weight += weight(read);
            }
            Iterator<SpringDocuments> oldest = kept.values().iterator();
            while (weight > maxWeight) {
                weight -= weight(oldest.next());
                oldest.remove();
            }
        }
    }

    /** Returns the approximate memory use of parsed documents. */
    static int weight(SpringDocuments read) {
        return read.documents().stream().flatMap(document -> document.properties().values().stream())
                .mapToInt(property -> PROPERTY_BYTES + 2 * property.path().length() + property.value().length())
                .reduce(TEXT_BYTES, Integer::sum);
    }
}
