package dev.roster.server.config.apollo;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.ItemSpellings;
import dev.roster.server.config.Release;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperties;
import dev.roster.server.config.secret.SecretPlace;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.security.Credentials;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Apollo access keys. They are the secrets of an item named after the application, in a dedicated namespace, so they
 * are encrypted, reviewed, audited and backed up like any other. Key and token form one secret, so an editor who cannot
 * read it cannot pair the token with another key. Thread-safe.
 */
public final class AccessKeys {

    /** These two limits bound the work done for an unauthenticated caller. */
    private static final int MAX_KEYS = 5;
    private static final int MAX_ITEM_CHARACTERS = 8192;

    private final Store store;
    private final SecretVault vault;
    private final NamespaceName namespace;
    private final ItemSpellings spellings;

    /**
     * One key.
     *
     * @param token determines the key's permissions; null for those of an anonymous client
     */
    public record AccessKey(String secret, @Nullable Credentials token) {

        private static AccessKey parse(String text) {
            String[] words = text.strip().split("\\s+", 2);
            return new AccessKey(words[0], words.length == 2 ? new Credentials.Bearer(words[1]) : null);
        }

        @Override
        public String toString() {
            return "AccessKey[]";
        }
    }

    public AccessKeys(Store store, SecretVault vault, NamespaceName namespace) {
        this.store = store;
        this.vault = vault;
        this.namespace = namespace;
        this.spellings = new ItemSpellings(namespace);
    }

    /**
     * Returns the caller's key; empty if the local replica requires none. Only a key that matches locally costs a
     * linearizable read, to confirm that it is still valid.
     *
     * @param choice picks among the usable keys of the application, which may be none, or throws
     */
    public Optional<AccessKey> find(String app, Function<List<AccessKey>, AccessKey> choice) {
        return usable(store.view(), app).map(choice)
                .flatMap(_ -> usable(Outcome.await(store.linearizableView()), app)).map(choice);
    }

    private Optional<List<AccessKey>> usable(ReadView view, String app) {
        return item(view, app).flatMap(new ConfigView(view)::findRelease).map(this::read);
    }

    /** Returns whether two spellings of an application have the same keys. */
    boolean areSame(ReadView view, String app, String other) {
        return item(view, app).equals(item(view, other));
    }

    boolean areNeeded(ReadView view, String app) {
        return item(view, app).isPresent();
    }

    private Optional<ItemKey> item(ReadView view, String app) {
        return Stream.of(app).filter(ItemName::isValid).flatMap(name -> spellings.of(view, new ItemName(name)))
                .filter(item -> new ConfigView(view).currentSince(item).isPresent()).findFirst();
    }

    private List<AccessKey> read(Release release) {
        if (release.entry().format() != DocumentFormat.PROPERTIES || release.content().length() > MAX_ITEM_CHARACTERS) {
            return List.of();
        }
        SecretPlace place = new SecretPlace(namespace, release.item().name().value());
        return DocumentProperties.read(DocumentFormat.PROPERTIES, release.content()).properties().stream()
                .limit(MAX_KEYS)
                .flatMap(property -> vault.reveal(place, property.path(), property.value()).stream())
                .filter(text -> !text.isBlank()).map(AccessKey::parse).toList();
    }
}
