package dev.roster.server.config.apollo;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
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
import org.jspecify.annotations.Nullable;

/**
 * The access keys of applications. They are the secrets of an item that is named after the application, in a namespace of their own.
 * So they are encrypted, reviewed, audited and backed up like any other. Key and token are one secret: an editor who cannot read it
 * cannot put another key in front of that token. May be used by any thread.
 */
public final class AccessKeys {

    /** These two bound the work for a caller who is not known yet. */
    private static final int MAX_KEYS = 5;
    private static final int MAX_ITEM_CHARACTERS = 8192;

    private final Store store;
    private final SecretVault vault;
    private final NamespaceName namespace;

    /**
     * One key.
     *
     * @param token gives its rights; null for those of a client without credentials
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

    /** Makes it. */
    public AccessKeys(Store store, SecretVault vault, NamespaceName namespace) {
        this.store = store;
        this.vault = vault;
        this.namespace = namespace;
    }

    /**
     * Returns the key that a caller has; empty if this member's replica asks for none. Only for a key that fits there does it wait for
     * the leader, to see that the key still holds.
     *
     * @param choice picks among the usable keys of the application, which may be none, or throws
     */
    public Optional<AccessKey> find(String app, Function<List<AccessKey>, AccessKey> choice) {
        return usable(store.view(), app).map(choice)
                .flatMap(_ -> usable(Outcome.await(store.linearizableView()), app)).map(choice);
    }

    private Optional<List<AccessKey>> usable(ReadView view, String app) {
        return item(app).flatMap(new ConfigView(view)::findRelease).map(this::read);
    }

    boolean areNeeded(ReadView view, String app) {
        return item(app).filter(item -> new ConfigView(view).currentSince(item).isPresent()).isPresent();
    }

    private Optional<ItemKey> item(String app) {
        return Optional.of(app).filter(ItemName::isValid).map(name -> new ItemKey(namespace, new ItemName(name)));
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
