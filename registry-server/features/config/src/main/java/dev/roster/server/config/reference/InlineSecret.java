package dev.roster.server.config.reference;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Release;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentTexts;
import dev.roster.server.config.format.DocumentTexts.DocumentText;
import dev.roster.server.config.format.TextQuotes;
import dev.roster.server.config.secret.DocumentSecrets;
import dev.roster.server.config.secret.PlainPasswords;
import dev.roster.server.config.secret.ReferenceRules;
import dev.roster.server.config.secret.SecretReference;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.config.spring.SpringName;
import dev.roster.server.security.ApplicationItems;
import dev.roster.server.store.ReadView;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A value in an item's current version, and the reference to Roster's own store that is to replace it. Checks no access. */
public final class InlineSecret {

    private final Release release;
    private final DocumentText text;
    private final SecretName name;
    private final String field;

    private InlineSecret(Release release, DocumentText text, SecretName name, String field) {
        this.release = release;
        this.text = text;
        this.name = name;
        this.field = field;
    }

    /**
     * Finds the value of a property, or throws {@link InvalidArgumentException}.
     *
     * @param line tells which is meant if several documents of the item have the property
     * @param reference such as {@code orders/db#password}; null to name it after the application and the property
     */
    public static InlineSecret find(ReadView view, ItemKey item, @Nullable String property, @Nullable Integer line,
            @Nullable String reference) {
        Release release = new ConfigView(view).getRelease(item);
        DocumentFormat format = release.entry().format();
        if (format == DocumentFormat.XML || format == DocumentFormat.TEXT
                || !ReferenceRules.applyTo(item.name().value())) {
            throw new InvalidArgumentException("item", item.name(), "an item with properties");
        }
        String identity = SpringName.of(Objects.requireNonNullElse(property, "")).identity();
        List<DocumentText> texts = DocumentTexts
                .select(format, release.content(), (_, path, value) -> SpringName.of(path).identity().equals(identity)
                        && (SecretText.hasToken(value) || SecretText.exposes(value)))
                .texts().stream().filter(text -> text.hasPlace() && (line == null || text.line() == line)).toList();
        if (texts.size() != 1) {
            throw texts.isEmpty()
                    ? new InvalidArgumentException("property", property,
                            "a property of " + item.name() + " with a value of its own, and without an anchor or a tag")
                    : new InvalidArgumentException("line", line,
                            "one of " + texts.stream().map(DocumentText::line).toList()
                                    + ", which all have this property");
        }
        if (!release.hasSecrets()) {
            throw new InvalidArgumentException("property", property, "a secret. " + item.name()
                    + " has none yet, so its clients may lack the right to read them. Encrypt the value first; 'roster config encrypt "
                    + item.name() + "' names those clients");
        }
        PlainPasswords.requireExact(item.name().value(), format, release.content(), texts.getFirst());
        String[] parts = Objects
                .requireNonNullElseGet(reference, () -> defaultName(view, item, texts.getFirst().path()))
                .replaceFirst("^\\{roster}", "").split("#", 2);
        SecretName name = SecretName.of(item.namespace(), parts[0]);
        if (parts.length < 2 || !OwnSecret.of(view, name).admits(view, item.name().value())) {
            throw new InvalidArgumentException("reference", reference,
                    "a secret of the item's application with a field, such as " + defaultName(view, item, identity));
        }
        return new InlineSecret(release, texts.getFirst(), name, parts[1]);
    }

    /** Names {@code spring.datasource.password} of {@code orders} as {@code orders/datasource#password}. */
    private static String defaultName(ReadView view, ItemKey item, String property) {
        String own = item.name().value();
        String application = ApplicationItems
                .applicationOf(view, item.namespace(), own, ApplicationItems.SHARED::equals)
                .filter(owner -> OwnSecret.of(view, SecretName.of(item.namespace(), owner + "/any")).admits(view, own))
                .orElse(own);
        List<String> words = Stream.of(property.split("[^A-Za-z0-9-]+", -1)).filter(ItemName::isValid).toList();
        return application + "/" + (words.size() < 2 ? "secrets" : words.get(words.size() - 2)) + "#"
                + (words.isEmpty() ? "value" : words.getLast());
    }

    public SecretName name() {
        return name;
    }

    public SecretReference reference() {
        return name.reference(field);
    }

    /** Returns the value, decrypted. It must never be exposed. */
    public String value(SecretVault vault) {
        return DocumentSecrets.decrypt(vault, release.item().secretPlace(), release.entry().format(), release.content())
                .getOrDefault(text.value(), text.value());
    }

    /** Returns the change that puts the reference in the place of the value. */
    public ItemChange replacement(@Nullable String comment) {
        String content = release.content();
        return publishing(
                content.substring(0, text.start()) + TextQuotes.quote(release.entry().format(), reference().toString())
                        + content.substring(text.end()),
                Objects.requireNonNullElse(comment, "Move " + text.path() + " to " + reference()));
    }

    /** Returns the change that publishes the same text again. */
    public ItemChange unchanged() {
        return publishing(release.content(), null);
    }

    private ItemChange publishing(String content, @Nullable String comment) {
        return new ItemChange.Publish(release.item(), new Publication(release.entry().format(), content, comment),
                new Expectation.Version(release.entry().version()));
    }
}
