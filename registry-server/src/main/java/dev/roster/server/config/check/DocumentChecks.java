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
 * Checks documents against what a view of the store holds for them: the schema of the item, and what the application says to
 * which the item belongs: {@code orders} and {@code orders-production} to {@code orders}. For one thread.
 */
public final class DocumentChecks {

    private final ReadView view;
    private final TokenReader tokens;
    private final Map<Key, ApplicationMetadata> read = new HashMap<>();

    /** Checks against what a view holds; nothing is said of secrets that are encrypted already. */
    public DocumentChecks(ReadView view) {
        this(view, TokenReader.NONE);
    }

    /**
     * Checks against what a view holds.
     *
     * @param tokens reads encrypted secrets, for somebody who may know them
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

    /** Tells whether an item has a schema, or belongs to an application that has said what its properties are. */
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

    /** Looks for the application by name, rather than at all of them: a publication is to cost the same however many there are. */
    private @Nullable KeyValue storedMetadata(NamespaceName namespace, String item) {
        for (String name = item; !name.isEmpty(); name = name.substring(0, Math.max(0, name.lastIndexOf('-')))) {
            KeyValue found = view.find(CheckKeys.metadata(namespace, name)).orElse(null);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    /** Tells what an encrypted secret says, so that it can be checked as its application will see it. */
    @FunctionalInterface
    public interface TokenReader {

        /** Reads none: whoever checks may not know them, and what a check says of one would tell something of it. */
        TokenReader NONE = (namespace, item, path, token) -> Optional.empty();

        /** Returns the secret, empty if it is not to be read or cannot be. */
        Optional<String> read(NamespaceName namespace, String item, String path, String token);
    }
}
