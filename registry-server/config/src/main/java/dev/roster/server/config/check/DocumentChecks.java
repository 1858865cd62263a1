package dev.roster.server.config.check;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Validates documents against the item's schema and its application's property metadata in a store view. The items
 * {@code orders} and {@code orders-production} both belong to the application {@code orders}. Not thread-safe.
 */
public final class DocumentChecks {

    private final ReadView view;
    private final TokenReader tokens;
    private final Map<Key, ApplicationMetadata> read = new HashMap<>();

    /** Creates checks that skip encrypted secrets. */
    public DocumentChecks(ReadView view) {
        this(view, TokenReader.NONE);
    }

    /**
     * Creates checks that also validate encrypted secrets.
     *
     * @param tokens decrypts secrets, if the caller may read them
     */
    public DocumentChecks(ReadView view, TokenReader tokens) {
        this.view = view;
        this.tokens = tokens;
    }

    /** Returns all findings of a document: those of the schema first, each in the order of the document. */
    public List<CheckFinding> check(NamespaceName namespace, String item, DocumentFormat format, String content) {
        List<CheckFinding> findings = new ArrayList<>(schema(namespace, item, format, content));
        ApplicationMetadata metadata = metadata(namespace, item);
        if (metadata != null) {
            findings.addAll(metadata.check(format, content));
        }
        return findings;
    }

    /** Returns the first reason not to publish a document, if there is one. */
    public Optional<DocumentError> firstFault(NamespaceName namespace, String item, DocumentFormat format,
            String content) {
        List<CheckFinding> findings = new ArrayList<>(schema(namespace, item, format, content));
        ApplicationMetadata metadata = metadata(namespace, item);
        if (metadata != null && metadata.refuses()) {
            findings.addAll(metadata.check(format, content));
        }
        return findings.stream().filter(CheckFinding::isFault).findFirst()
                .map(one -> new DocumentError(one.line(), one.column(), one.problem(), one.expected()));
    }

    /** Returns whether an item has a schema or belongs to an application with property metadata. */
    public boolean hasRulesFor(NamespaceName namespace, String item) {
        return view.find(CheckKeys.schema(namespace, item)).isPresent() || storedMetadata(namespace, item) != null;
    }

    private List<CheckFinding> schema(NamespaceName namespace, String item, DocumentFormat format, String content) {
        String text = view.find(CheckKeys.schema(namespace, item)).map(found -> ItemSchemas.read(found.value()).text())
                .orElse("");
        return text.isEmpty()
                ? List.of()
                : ItemSchema.parse(text).check(format, content,
                        (path, token) -> tokens.read(namespace, item, path, token));
    }

    private @Nullable ApplicationMetadata metadata(NamespaceName namespace, String item) {
        KeyValue found = storedMetadata(namespace, item);
        return found == null ? null : read.computeIfAbsent(found.key(), _ -> ApplicationMetadata.read(found.value()));
    }

    /** Looks up candidate names instead of scanning, so that the cost is independent of the number of applications. */
    private @Nullable KeyValue storedMetadata(NamespaceName namespace, String item) {
        for (String name = item; !name.isEmpty(); name = name.substring(0, Math.max(0, name.lastIndexOf('-')))) {
            KeyValue found = view.find(CheckKeys.metadata(namespace, name)).orElse(null);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    /** Decrypts a secret, so that it can be validated as the application will see it. */
    @FunctionalInterface
    public interface TokenReader {

        /** Decrypts nothing, for callers who may not read secrets: findings would leak information about them. */
        TokenReader NONE = (namespace, item, path, token) -> Optional.empty();

        /** Returns the plaintext, or empty if it may not or cannot be decrypted. */
        Optional<String> read(NamespaceName namespace, String item, String path, String token);
    }
}
