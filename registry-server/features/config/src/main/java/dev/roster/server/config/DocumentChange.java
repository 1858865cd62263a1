package dev.roster.server.config;

import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentProperties;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.format.DocumentTexts.DocumentText;
import dev.roster.server.config.format.ReferenceMarker;
import dev.roster.server.config.secret.PlainPasswords;
import dev.roster.server.config.secret.ReferenceRules;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.config.spring.SpringName;
import dev.roster.server.store.ReadView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares a document with the version that it replaces, so that warnings concern only what its author has changed. Not
 * thread-safe.
 */
public final class DocumentChange {
    private static final int MAX_WARNINGS = 100;

    private final ReadView view;
    private final ItemKey item;
    private final Publication document;
    private final Supplier<Optional<Release>> replaced;
    private @Nullable Map<String, Set<String>> oldValues;
    private @Nullable List<DocumentProperty> properties;
    private @Nullable Set<Integer> changedLines;

    /** Compares with the item's current version. Checks no access. */
    public DocumentChange(ReadView view, ItemKey item, Publication document) {
        this(view, item, document, () -> new ConfigView(view).findRelease(item));
    }

    DocumentChange(ReadView view, ItemKey item, Publication document, Supplier<Optional<Release>> replaced) {
        this.view = view;
        this.item = item;
        this.document = document;
        this.replaced = replaced;
    }

    /** Returns the plain passwords that the item does not have under the same name. */
    public List<DocumentText> newPasswords() {
        return ReferenceRules.applyTo(item.name().value())
                ? PlainPasswords.find(document.format(), document.content()).stream()
                        .filter(text -> !old(text.path()).contains(text.value())).toList()
                : List.of();
    }

    /** Returns the warnings about some of the {@link #newPasswords}. They name no value. */
    public List<DocumentError> warnings(List<DocumentText> passwords) {
        return passwords.stream().limit(MAX_WARNINGS).map(text -> new DocumentError(text.line(), text.column(),
                text.path() + " is stored as plain text, which every reader of the item can see", remedy())).toList();
    }

    private String remedy() {
        return (followsGit()
                ? "a reference such as {roster}APPLICATION/NAME#password, since the repository shows every value"
                : SecretText.MARK + " before the value") + ", or " + SecretText.NOT_SECRET
                + " before a value that is no secret";
    }

    boolean followsGit() {
        return view.find(GitMark.of(item.namespace())).isPresent();
    }

    /**
     * Returns a warning for each new property in plain text, if a secret is gone: it may have been renamed.
     *
     * @param reported the paths that have a warning already
     */
    List<DocumentError> possibleRenames(Set<String> reported) {
        Set<String> names = properties().stream().map(one -> identity(one.path())).collect(Collectors.toSet());
        boolean removesSecret = oldValues().entrySet().stream().anyMatch(
                old -> !names.contains(old.getKey()) && old.getValue().stream().anyMatch(SecretText::hasToken));
        return properties().stream()
                .filter(one -> removesSecret && old(one.path()).isEmpty() && PlainPasswords.isLiteral(one.value())
                        && !reported.contains(one.path()))
                .limit(MAX_WARNINGS).map(one -> new DocumentError(one.line(), one.column(),
                        "this removes a secret and adds " + one.path() + " as plain text", remedy()))
                .toList();
    }

    /** Returns the properties that were plain text, and become a secret or a reference. */
    List<String> newlyProtected() {
        // Documents for different profiles may have a property both as a secret and as plain text.
        Map<String, Long> counts = properties().stream().filter(one -> isProtected(one.value()))
                .collect(Collectors.groupingBy(DocumentProperty::path, LinkedHashMap::new, Collectors.counting()));
        return counts.entrySet().stream()
                .filter(one -> old(one.getKey()).stream().anyMatch(PlainPasswords::isLiteral)
                        && old(one.getKey()).stream().filter(DocumentChange::isProtected).count() < one.getValue())
                .map(Map.Entry::getKey).limit(MAX_WARNINGS).toList();
    }

    private static boolean isProtected(String value) {
        return value.startsWith(SecretText.MARK) || SecretText.hasToken(value) || value.equals(SecretText.MASK)
                || ReferenceMarker.begins(value);
    }

    /** Returns whether a warning concerns no change, given the problems that the replaced version has. */
    public boolean isOlder(int line, String problem, Set<String> known) {
        return known.contains(problem) && !hasChanged(line);
    }

    /** Returns whether a line is new, or its property is, as below a renamed key. */
    boolean hasChanged(int line) {
        if (changedLines == null) {
            changedLines = changedLines();
        }
        return changedLines.contains(line);
    }

    private Set<Integer> changedLines() {
        Set<String> published = replaced.get().stream().flatMap(old -> old.content().lines())
                .collect(Collectors.toSet());
        List<String> lines = document.content().lines().toList();
        Set<Integer> changed = new HashSet<>();
        IntStream.range(0, lines.size()).filter(at -> !published.contains(lines.get(at)))
                .forEach(at -> changed.add(at + 1));
        properties().stream().filter(one -> !old(one.path()).contains(one.value()))
                .forEach(one -> changed.add(one.line()));
        return changed;
    }

    private Set<String> old(String path) {
        return oldValues().getOrDefault(identity(path), Set.of());
    }

    private Map<String, Set<String>> oldValues() {
        if (oldValues == null) {
            Map<String, Set<String>> values = new HashMap<>();
            replaced.get().ifPresent(old -> DocumentProperties.read(old.entry().format(), old.content()).properties()
                    .forEach(one -> values.computeIfAbsent(identity(one.path()), _ -> new HashSet<>())
                            .add(one.value())));
            oldValues = values;
        }
        return oldValues;
    }

    private List<DocumentProperty> properties() {
        if (properties == null) {
            properties = DocumentProperties.read(document.format(), document.content()).properties();
        }
        return properties;
    }

    private static String identity(String path) {
        return SpringName.of(path).identity();
    }
}
