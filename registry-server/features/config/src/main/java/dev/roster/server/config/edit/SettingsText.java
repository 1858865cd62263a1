package dev.roster.server.config.edit;

import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.ReferenceMarker;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.config.spring.SpringDocument;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A text as settings that can be compared across versions. Documents are paired by their activation conditions. */
public final class SettingsText {

    private final PropertyEdits text;
    private final List<Document> documents = new ArrayList<>();
    private final Map<Document, Integer> numbers = new HashMap<>();
    private final Map<Slot, Setting> settings = new LinkedHashMap<>();

    /** A document of a file, by its conditions and its place among those with the same ones. */
    public record Document(Map<String, String> conditions, int ordinal) {}

    public record Slot(Document document, String identity) {

        private Slot parent() {
            return new Slot(document, Setting.parent(identity));
        }
    }

    /** @throws PropertyEditException if the text has no properties that can be edited */
    public SettingsText(DocumentFormat format, String content) {
        this(PropertyEdits.of(format, content));
    }

    private SettingsText(PropertyEdits text) {
        this.text = text;
        Map<Map<String, String>, Integer> counts = new HashMap<>();
        for (SpringDocument read : text.documents()) {
            Map<String, String> conditions = Setting.conditions(read);
            Document document = new Document(conditions, counts.merge(conditions, 1, Integer::sum));
            numbers.put(document, documents.size());
            documents.add(document);
            Setting.of(read).forEach((identity, setting) -> settings.put(new Slot(document, identity), setting));
        }
    }

    public @Nullable Setting get(Slot slot) {
        return settings.get(slot);
    }

    /** Returns the name of a setting that this text or another has, with the conditions of its document. */
    public String nameOf(Slot slot, SettingsText other) {
        Collection<String> conditions = slot.document().conditions().values();
        return Objects.requireNonNullElse(get(slot), other.get(slot)).name()
                + (conditions.isEmpty() ? "" : " (" + SecretText.mask(String.join(", ", conditions)) + ")");
    }

    public boolean agrees(SettingsText other, Slot slot) {
        Setting own = get(slot);
        return Setting.same(own, other.get(slot), UnaryOperator.identity()) && (own == null || !text.differsInType(
                Objects.requireNonNull(numbers.get(slot.document)), own, other.text,
                Objects.requireNonNull(other.numbers.get(slot.document))));
    }

    public boolean hasSecret(Slot slot) {
        return Optional.ofNullable(get(slot)).filter(Setting::hasSecret).isPresent();
    }

    /** Returns whether taking a setting from another text would lose or replace a secret. */
    public boolean losesSecret(SettingsText other, Slot slot) {
        return !other.values(slot, true).entrySet().containsAll(values(slot, true).entrySet());
    }

    /** Returns whether taking a setting from another text would put a stored password in the place of a reference. */
    public boolean losesReference(SettingsText other, Slot slot) {
        Map<String, String> plain = other.values(slot, false);
        Map<String, String> secret = other.values(slot, true);
        return values(slot, false).entrySet().stream().anyMatch(own -> ReferenceMarker.begins(own.getValue())
                && (secret.containsKey(own.getKey()) || SecretText.exposes(plain.getOrDefault(own.getKey(), ""))));
    }

    /** Returns whether a list differs from another text's in more than its secrets. */
    public boolean differsBesideSecrets(SettingsText other, Slot slot) {
        Map<String, String> theirs = other.values(slot, false);
        theirs.keySet().removeAll(values(slot, true).keySet());
        Map<String, String> own = values(slot, false);
        List<String> references = own.keySet().stream()
                .filter(name -> ReferenceMarker.begins(own.getOrDefault(name, ""))
                        && !ReferenceMarker.begins(theirs.getOrDefault(name, "")))
                .toList();
        references.forEach(own::remove);
        references.forEach(theirs::remove);
        return other.get(slot) != null && !theirs.equals(own);
    }

    private Map<String, String> values(Slot slot, boolean secret) {
        Map<String, String> values = new HashMap<>();
        Optional.ofNullable(get(slot)).stream().flatMap(setting -> setting.values().stream())
                .filter(one -> SecretText.hasToken(one.value()) == secret)
                .forEach(one -> values.put(Setting.identity(one.path()), one.value()));
        return values;
    }

    /** Returns whether each secret has the name, letter for letter, for which it was encrypted in one of two texts. */
    public boolean hasSecretsInPlace(SettingsText one, SettingsText other) {
        return Stream.concat(one.placedSecrets(), other.placedSecrets()).collect(Collectors.toSet())
                .containsAll(placedSecrets().toList());
    }

    private Stream<List<String>> placedSecrets() {
        return settings.values().stream().flatMap(setting -> setting.values().stream())
                .filter(one -> SecretText.hasToken(one.value()))
                .map(one -> List.of(one.path().toString(), one.value()));
    }

    public List<Slot> secrets() {
        return settings.keySet().stream().filter(this::hasSecret).toList();
    }

    /** Returns those of some settings that name the account of a secret beside them. */
    public List<Slot> loginsOf(List<Slot> secrets, List<Slot> candidates) {
        Set<Slot> parents = secrets.stream().map(Slot::parent).collect(Collectors.toSet());
        return candidates.stream()
                .filter(slot -> parents.contains(slot.parent()) && !hasSecret(slot) && !secrets.contains(slot)
                        && Setting.isLogin(slot.identity))
                .toList();
    }

    /** Returns the settings that differ from another text's, without activation conditions. */
    public List<Slot> differences(SettingsText other) {
        return Stream.concat(settings.entrySet().stream(), other.settings.entrySet().stream())
                .filter(one -> !one.getValue().isCondition()).map(Map.Entry::getKey).distinct()
                .filter(slot -> !agrees(other, slot)).toList();
    }

    /** Returns whether the documents that both texts have override each other in the same order. */
    public boolean hasOrderOf(SettingsText other) {
        return documents.stream().filter(other.numbers::containsKey).toList()
                .equals(other.documents.stream().filter(numbers::containsKey).toList());
    }

    /** Returns this text with some settings as another has them; empty if that would change anything else. */
    public Optional<String> with(SettingsText source, List<Slot> slots) {
        BulkEdits edits = new BulkEdits(_ -> {});
        Map<Document, List<Slot>> byDocument = slots.stream().collect(Collectors.groupingBy(Slot::document));
        Map<Document, List<Slot>> own = settings.keySet().stream().collect(Collectors.groupingBy(Slot::document));
        PropertyEdits result = text;
        // Backwards, because a document without properties gives up its number.
        for (Document document : documents.reversed()) {
            if (byDocument.containsKey(document)) {
                result = edit(edits, result, document, source, byDocument.get(document),
                        own.getOrDefault(document, List.of()));
            }
        }
        for (Document document : source.documents) {
            if (byDocument.containsKey(document) && !numbers.containsKey(document)) {
                Stream<Slot> conditions = source.settings.entrySet().stream()
                        .filter(one -> one.getKey().document.equals(document) && one.getValue().isCondition())
                        .map(Map.Entry::getKey);
                result = edits.copy(result, result.documents().size(),
                        source.sources(Stream.concat(conditions, byDocument.get(document).stream()).toList()));
            }
        }
        SettingsText made = new SettingsText(result);
        Set<Slot> taken = Set.copyOf(slots);
        boolean asMeant = slots.stream().allMatch(slot -> made.agrees(source, slot))
                && taken.containsAll(made.differences(this))
                && made.hasOrderOf(source);
        return asMeant ? Optional.of(result.content()) : Optional.empty();
    }

    private PropertyEdits edit(BulkEdits edits, PropertyEdits edited, Document document, SettingsText source,
            List<Slot> slots,
            List<Slot> all) {
        int number = Objects.requireNonNull(numbers.get(document));
        List<BulkEdits.Source> copied = source.sources(slots);
        List<Setting> present = all.stream().map(settings::get).filter(Objects::nonNull).toList();
        List<Setting> gone = slots.stream().filter(slot -> source.get(slot) == null).map(settings::get)
                .filter(Objects::nonNull).toList();
        boolean empties = gone.size() == present.stream().filter(setting -> !setting.isCondition()).count();
        if (empties && !source.numbers.containsKey(document)) {
            gone = present;
        }
        PropertyEdits bare = edits.uncomment(edited, number, gone);
        // A new value may take the place of a mapping, but the document must last until it is there.
        return empties
                ? edits.delete(edits.copy(bare, number, copied), number, gone)
                : edits.copy(edits.delete(bare, number, gone), number, copied);
    }

    private List<BulkEdits.Source> sources(List<Slot> slots) {
        return slots.stream().filter(settings::containsKey)
                .map(slot -> new BulkEdits.Source(Objects.requireNonNull(get(slot)),
                        text, Objects.requireNonNull(numbers.get(slot.document))))
                .toList();
    }
}
