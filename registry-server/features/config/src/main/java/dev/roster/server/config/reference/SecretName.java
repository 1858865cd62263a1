package dev.roster.server.config.reference;

import dev.roster.internal.ReferenceSyntax;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.secret.SecretPlace;
import dev.roster.server.config.secret.SecretReference;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Names a secret of Roster's own store, such as {@code orders/db}.
 *
 * @param owner the application whose items may refer to it. Roles on the item of this name apply to the secret.
 */
public record SecretName(ItemKey owner, String name) {

    /** Parses a path, or throws {@link InvalidArgumentException}. */
    public static SecretName of(NamespaceName namespace, @Nullable String path) {
        return parse(namespace, Objects.requireNonNullElse(path, "")).orElseThrow(
                () -> new InvalidArgumentException("path", path, "an application and a name, such as orders/db"));
    }

    /** Returns the secret of a reference; empty if it is in another store or has an invalid name. */
    static Optional<SecretName> of(NamespaceName namespace, SecretReference reference) {
        return reference.isOwn() ? parse(namespace, reference.path()) : Optional.empty();
    }

    private static Optional<SecretName> parse(NamespaceName namespace, String path) {
        List<String> parts = List.of(path.split("/", -1));
        return parts.size() == 2 && parts.stream().allMatch(ItemName::isValid) && path.matches(ReferenceSyntax.PATH)
                ? Optional.of(new SecretName(new ItemKey(namespace, new ItemName(parts.getFirst())), parts.getLast()))
                : Optional.empty();
    }

    public NamespaceName namespace() {
        return owner.namespace();
    }

    public String path() {
        return owner.name() + "/" + name;
    }

    public SecretReference reference(String field) {
        return new SecretReference(ReferenceSyntax.OWN_STORE, path(), field);
    }

    /** Not a valid item name, so the values cannot be decrypted by pasting them into a document. */
    public SecretPlace place() {
        return new SecretPlace(namespace(), "(secret " + path() + ")");
    }

    @Override
    public String toString() {
        return path();
    }
}
