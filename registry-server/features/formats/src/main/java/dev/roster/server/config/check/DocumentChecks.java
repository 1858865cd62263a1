package dev.roster.server.config.check;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Application;
import dev.roster.server.store.ReadView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Validates documents against the item's schema and its application's property metadata in a store view. The items
 * {@code orders} and {@code orders-production} both belong to the application {@code orders}. Not thread-safe.
 */
public final class DocumentChecks {

    private static final List<ItemKind> KINDS = ServiceLoader.load(ItemKind.class, ItemKind.class.getClassLoader())
            .stream().map(ServiceLoader.Provider::get).toList();

    /** Limit (Configuration): Applications that a shared item is checked against; fewer above 4,000 properties. */
    private static final int MAX_READERS = 50;
    private static final int MAX_READERS_TIMES_PROPERTIES = 200_000;

    private final ReadView view;
    private final TokenReader tokens;
    private final ItemReader items;
    private final Predicate<String> readsMetadata;
    private final Map<Sources, KnownProperties> known = new HashMap<>();

    /** The applications whose uploaded and supplied metadata apply to an item; empty for none. */
    private record Sources(NamespaceName namespace, String uploaded, String supplied) {
        String application() {
            return supplied.isEmpty() ? uploaded : supplied;
        }

        List<String> applications() {
            return Stream.of(supplied, uploaded).filter(name -> !name.isEmpty()).distinct().toList();
        }
    }

    /**
     * Creates checks.
     *
     * @param tokens decrypts secrets, if the caller may read them
     * @param readsMetadata whether the caller may read the metadata of an application
     */
    public DocumentChecks(ReadView view, TokenReader tokens, ItemReader items, Predicate<String> readsMetadata) {
        this.readsMetadata = readsMetadata;
        this.view = view;
        this.tokens = tokens;
        this.items = items;
    }

    /**
     * Returns the findings of a document: those of the schema first, each in the order of the document. Of metadata that
     * the caller may not read, only those that prevent publishing.
     */
    public List<CheckFinding> check(NamespaceName namespace, String item, DocumentFormat format, String content) {
        List<CheckFinding> findings = new ArrayList<>(schema(namespace, item, format, content));
        Sources sources = sources(namespace, item);
        boolean readable = isReadable(sources);
        metadata(sources, item, format, content).stream().filter(one -> readable || one.rejects())
                .forEach(findings::add);
        return findings;
    }

    /**
     * Returns the findings of a document for all readers of its item. Only the item's own application can prevent
     * publishing. A reader whose metadata is missing, or hidden from the caller, may use any property.
     */
    public List<CheckFinding> check(NamespaceName namespace, String item, DocumentFormat format, String content,
            ItemReaders readers) {
        List<CheckFinding> own = check(namespace, item, format, content);
        List<NamedProperty> document = NamedProperty.of(format, content);
        Sources owner = sources(namespace, item);
        Map<String, Sources> all = new TreeMap<>();
        readers.applications().forEach(application -> all.put(application, ofApplication(namespace, application)));
        owner.applications().forEach(all::remove);
        boolean shared = all.values().stream().anyMatch(this::isUsable);
        if (!owner.application().isEmpty()) {
            all.put(owner.application(), owner);
        }
        ReaderFindings merged = new ReaderFindings(document, readers);
        // Flags and routing rules are not properties of the applications that read them.
        if (document.isEmpty() || kindOf(item).isPresent() || !(shared || merged.hasLeftovers())) {
            return own;
        }
        List<Sources> checked = all.values().stream().filter(this::isUsable)
                .limit(Math.min(MAX_READERS, MAX_READERS_TIMES_PROPERTIES / document.size())).toList();
        ReadNames inDocument = new ReadNames();
        document.forEach(one -> inDocument.addPlaceholders(one.property().value()));
        for (Sources reader : checked) {
            ReadNames referenced = new ReadNames();
            referenced.addAll(inDocument);
            items.loadedWith(namespace, reader.application(), item)
                    .forEach(referenced::addPlaceholders);
            merged.add(reader.application(),
                    new KnownProperties(uploaded(reader), supplied(reader), view, namespace, true), referenced,
                    checked.size());
        }
        List<CheckFinding> found = merged
                .findings(() -> checked.size() == all.size() && !readers.sample() && readers.areAll().getAsBoolean());
        return shared ? combine(own.stream().filter(CheckFinding::rejects).toList(), found) : withLeftovers(own, found);
    }

    /** Returns the first value of a document that an application cannot bind, as far as its metadata shows. */
    public Optional<CheckFinding> firstWrongType(NamespaceName namespace, String application, DocumentFormat format,
            String content) {
        Sources sources = ofApplication(namespace, application);
        return sources.application().isEmpty()
                ? Optional.empty()
                : new KnownProperties(uploaded(sources), supplied(sources), view, namespace, false)
                        .firstWrongType(NamedProperty.of(format, content));
    }

    /** A leftover explains more than the finding that the same property is unknown. */
    private static List<CheckFinding> withLeftovers(List<CheckFinding> own, List<CheckFinding> found) {
        List<CheckFinding> leftovers = found.stream().filter(one -> one.kind() == CheckFinding.Kind.LEFTOVER).toList();
        Set<String> paths = leftovers.stream().map(CheckFinding::path).collect(Collectors.toSet());
        return combine(own.stream().filter(one -> one.rejects() || !paths.contains(one.path())).toList(), leftovers);
    }

    /** Appends the findings that the first list does not have. */
    private static List<CheckFinding> combine(List<CheckFinding> first, List<CheckFinding> further) {
        Function<CheckFinding, List<Object>> identity = one -> List.of(one.kind(), one.line(), one.path());
        Set<List<Object>> known = first.stream().map(identity).collect(Collectors.toSet());
        return Stream.concat(first.stream(), further.stream().filter(one -> !known.contains(identity.apply(one))))
                .toList();
    }

    private Sources ofApplication(NamespaceName namespace, String application) {
        return new Sources(namespace,
                view.find(CheckKeys.metadata(namespace, application)).isPresent() ? application : "",
                view.find(CheckKeys.builds(namespace, application)).isPresent() ? application : "");
    }

    private boolean isUsable(Sources sources) {
        return !sources.application().isEmpty() && isReadable(sources);
    }

    /** Returns the errors and warnings of the item's {@link ItemKind}; none for an ordinary item. */
    public List<CheckFinding> checkKind(NamespaceName namespace, String item, DocumentFormat format, String content,
            Predicate<AccessScope> readable) {
        return kindOf(item)
                .map(kind -> kind.check(new ItemKind.Document(view, namespace, item, format, content, readable)))
                .orElse(List.of());
    }

    /** Returns the first reason not to publish a document, if there is one. */
    public Optional<DocumentError> firstFault(NamespaceName namespace, String item, DocumentFormat format,
            String content) {
        List<CheckFinding> findings = new ArrayList<>(schema(namespace, item, format, content));
        Sources sources = sources(namespace, item);
        if (supplied(sources).refuses() || uploaded(sources).refuses()) {
            findings.addAll(metadata(sources, item, format, content));
        }
        findings.addAll(checkKind(namespace, item, format, content, _ -> false));
        return firstRejection(findings);
    }

    /** Returns the first reason why a document is not one of the item's {@link ItemKind}. */
    public Optional<DocumentError> firstFaultOfKind(NamespaceName namespace, String item, DocumentFormat format,
            String content) {
        return firstRejection(checkKind(namespace, item, format, content, _ -> false));
    }

    /** Returns the kind of an item; empty for an ordinary one. */
    public static Optional<ItemKind> kindOf(String item) {
        return KINDS.stream().filter(kind -> kind.covers(item)).findFirst();
    }

    private static Optional<DocumentError> firstRejection(List<CheckFinding> findings) {
        return findings.stream().filter(CheckFinding::rejects).findFirst()
                .map(one -> new DocumentError(one.line(), one.column(), one.problem(), one.expected()));
    }

    /** Returns the applications whose metadata an item is validated against. */
    public List<String> applications(NamespaceName namespace, String item) {
        return sources(namespace, item).applications();
    }

    private boolean isReadable(Sources sources) {
        return sources.applications().stream().allMatch(readsMetadata);
    }

    /** Returns whether publishing an item may involve validation against a schema or property metadata. */
    public boolean hasRulesFor(NamespaceName namespace, String item) {
        Sources sources = sources(namespace, item);
        return view.find(CheckKeys.schema(namespace, item)).isPresent() || !sources.uploaded.isEmpty()
                || supplied(sources).refuses() || kindOf(item).isPresent();
    }

    private List<CheckFinding> schema(NamespaceName namespace, String item, DocumentFormat format, String content) {
        String text = view.find(CheckKeys.schema(namespace, item)).map(found -> ItemSchemas.read(found.value()).text())
                .orElse("");
        return text.isEmpty()
                ? List.of()
                : ItemSchema.parse(text).check(format, content,
                        (path, token) -> tokens.read(namespace, item, path, token));
    }

    private List<CheckFinding> metadata(Sources sources, String item, DocumentFormat format, String content) {
        String application = sources.application();
        if (application.isEmpty()) {
            return List.of();
        }
        return known
                .computeIfAbsent(sources,
                        _ -> new KnownProperties(uploaded(sources), supplied(sources), view, sources.namespace,
                                isReadable(sources)))
                .check(format, content, () -> items.loadedWith(sources.namespace, application, item));
    }

    private ApplicationMetadata uploaded(Sources sources) {
        return view.find(CheckKeys.metadata(sources.namespace, sources.uploaded))
                .map(found -> ApplicationMetadata.read(found.value())).orElse(ApplicationMetadata.NONE);
    }

    private SuppliedBuilds supplied(Sources sources) {
        return SuppliedBuilds.of(view, sources.namespace, sources.supplied);
    }

    /**
     * Looks up candidate names instead of scanning, so that the cost is independent of the number of applications.
     * What {@code orders} supplies does not apply to {@code orders-api} if that is known to be an application too.
     */
    private Sources sources(NamespaceName namespace, String item) {
        String supplied = "";
        boolean ownerFound = false;
        for (String name = item; !name.isEmpty(); name = name.substring(0, Math.max(0, name.lastIndexOf('-')))) {
            if (!ownerFound && view.find(CheckKeys.builds(namespace, name)).isPresent()) {
                supplied = name;
            }
            if (view.find(CheckKeys.metadata(namespace, name)).isPresent()) {
                return new Sources(namespace, name, supplied);
            }
            ownerFound = ownerFound || !supplied.isEmpty() || Application.exists(view, namespace, name);
        }
        return new Sources(namespace, "", supplied);
    }

    /** Reads the items whose placeholders may refer to the properties of a document. */
    @FunctionalInterface
    public interface ItemReader {

        /** Returns the current content of the items that an application may load beside the given one. */
        List<String> loadedWith(NamespaceName namespace, String application, String item);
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
