package dev.roster.server.config.spring;

import dev.roster.server.config.format.DocumentProperty;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.env.PropertySourceInfo;
import org.springframework.core.env.EnumerablePropertySource;

/**
 * A document as a property source for Boot's activation phase. Enumerates only the names relevant to activation, but
 * serves any name, since a condition may contain placeholders. Not thread-safe.
 */
final class DocumentSource extends EnumerablePropertySource<SpringDocument> implements PropertySourceInfo {
    private final int index;
    private final Budget budget;

    /**
     * Creates a source.
     *
     * @param index which of all documents it is
     * @param budget the lookup budget shared by all documents
     */
    DocumentSource(int index, SpringDocument document, Budget budget) {
        super("document " + index, document);
        this.index = index;
        this.budget = budget;
    }

    int index() {
        return index;
    }

    @Override
    public String[] getPropertyNames() {
        return getSource().telling().toArray(String[]::new);
    }

    @Override
    public boolean isImmutable() {
        return true;
    }

    @Override
    public boolean containsProperty(String name) {
        return getSource().properties().containsKey(name);
    }

    @Override
    public @Nullable Object getProperty(String name) {
        DocumentProperty found = getSource().properties().get(name);
        budget.take(found == null ? "" : found.value());
        return found == null ? null : found.value();
    }

    /**
     * Bounds placeholder resolution: thirty short lines can expand to gigabytes, and one long line of unclosed
     * placeholders can take hours to scan.
     */
    static final class Budget {
        private int lookups;
        private long characters;

        Budget(int lookups, long characters) {
            this.lookups = lookups;
            this.characters = characters;
        }

        void take(String text) {
            int placeholders = 0;
            for (int at = text.indexOf("${"); at >= 0; at = text.indexOf("${", at + 2)) {
                placeholders++;
            }
            lookups--;
            characters -= (1L + placeholders) * text.length();
            if (lookups < 0 || characters < 0) {
                throw new SpentException();
            }
        }
    }

    /** The budget is spent. */
    static final class SpentException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        SpentException() {
            super("placeholders that expand beyond the size limit", null, false, false);
        }
    }
}
