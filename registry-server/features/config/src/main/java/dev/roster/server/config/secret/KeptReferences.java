package dev.roster.server.config.secret;

import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentTexts;
import dev.roster.server.config.format.DocumentTexts.DocumentText;
import dev.roster.server.config.format.TextQuotes;
import dev.roster.server.config.secret.KeptSecrets.Property;
import dev.roster.server.config.secret.KeptSecrets.Slot;
import dev.roster.server.config.secret.KeptSecrets.Stored;
import dev.roster.server.config.secret.SecretException.MisplacedSecretException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The rule that a reference stays one. Clients read values in its place, so a text that comes back would expose the secret and
 * end its rotation.
 *
 * @param values by the text of their references; empty for a caller who could find them out by guessing
 * @param distinct the references that are also recognized at another property, by their values
 * @param recent the item's recent versions, whose plain values may come back
 */
public record KeptReferences(SecretPlace place, Stored current, Map<String, String> values,
        Map<String, SecretReference> distinct, List<Stored> recent) {

    /**
     * Returns the next text with references where it has their values.
     *
     * @throws MisplacedSecretException if another unmarked value replaces one, such as the password before a rotation
     */
    public String restore(DocumentFormat format, String content) {
        if (SecretVault.isMarkedUp(format) || SecretVault.isMarkedUp(current.format())) {
            String restored = content;
            for (DocumentText text : ReferenceValues.valid(current.format(), current.content())) {
                restored = format != current.format() || content.contains(text.value())
                        ? restored
                        : restoreInLine(text, restored);
            }
            return restored;
        }
        Map<Slot, SecretReference> references = new HashMap<>();
        KeptSecrets.slots(current.format(), current.content()).forEach((property, slot) -> SecretReference
                .parse(property.value()).ifPresent(reference -> references.put(slot, reference)));
        Map<Property, Slot> slots = KeptSecrets.slots(format, content);
        Map<List<String>, SecretReference> replaced = new HashMap<>();
        List<DocumentText> texts = DocumentTexts.select(format, content, (document, path, value) -> {
            SecretReference reference = distinct.get(value);
            reference = references.getOrDefault(slots.get(new Property(document, path, value)), reference);
            if (reference == null || !(SecretText.exposes(value) || value.equals(values.get(reference.toString())))) {
                return false;
            }
            replaced.put(List.of(path, value), reference);
            return true;
        }).texts();
        Set<List<String>> wasPlain = texts.isEmpty()
                ? Set.of()
                : recent.stream().flatMap(one -> KeptSecrets.slots(one.format(), one.content()).keySet().stream())
                        .map(property -> List.of(property.path(), property.value())).collect(Collectors.toSet());
        return SecretVault.replace(content, texts, text -> {
            List<String> property = List.of(text.path(), text.value());
            String reference = Objects.requireNonNull(replaced.get(property)).toString();
            if (text.hasPlace() && text.value().equals(values.get(reference))) {
                return TextQuotes.quote(format, reference);
            }
            if (text.hasPlace() && wasPlain.contains(property)) {
                return content.substring(text.start(), text.end());
            }
            throw rejection(content, text.start(), reference);
        });
    }

    /** XML and plain text have no properties, so the beginning of the line identifies the place. */
    private String restoreInLine(DocumentText text, String content) {
        String reference = SecretReference.at(text).orElseThrow().toString();
        String stored = current.content();
        String lead = stored.substring(stored.lastIndexOf('\n', text.start()) + 1, text.start());
        String value = values.get(reference);
        if (value != null && !value.isEmpty()) {
            String shown = "\n" + lead + ReferenceValues.quote(current.format(), stored, text, value);
            String next = stored.substring(text.end(), Math.min(stored.length(), text.end() + 1));
            if (("\n" + content).contains(shown + next)) {
                return ("\n" + content).replace(shown + next, "\n" + lead + text.value() + next).substring(1);
            }
        }
        content.lines().filter(line -> !lead.isBlank() && line.startsWith(lead))
                .filter(line -> SecretText.exposes(line.substring(lead.length())))
                .filter(line -> recent.stream().noneMatch(one -> one.content().contains(line))).findFirst()
                .ifPresent(line -> {
                    throw rejection(content, content.indexOf(line) + lead.length(), reference);
                });
        return content;
    }

    private MisplacedSecretException rejection(String content, int offset, String reference) {
        return new MisplacedSecretException(place, DocumentError.at(content, offset,
                "found a plain value in place of the reference " + reference,
                "the reference, as secrets=cipher returns it; or " + SecretText.MARK + " or " + SecretText.NOT_SECRET
                        + " before a value that is to replace it"));
    }

    @Override
    public String toString() {
        return "(secrets)";
    }
}
