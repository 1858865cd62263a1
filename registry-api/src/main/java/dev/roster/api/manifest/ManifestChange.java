package dev.roster.api.manifest;

import java.util.List;

/**
 * A change of one object.
 *
 * @param action what happens to it
 * @param object its kind and name, such as {@code application shop/orders}
 * @param details the differences and consequences, as human-readable text; never a secret
 */
public record ManifestChange(ManifestAction action, String object, List<String> details) {

    public ManifestChange {
        details = List.copyOf(details);
    }

    /** What happens to an object. */
    public enum ManifestAction {
        /** It is created, and becomes part of the set. */
        CREATE,
        /** It is changed to match its declaration. */
        UPDATE,
        /** It stays as it is, and becomes part of the set. */
        ADOPT,
        /** It is deleted, or reset to its defaults. */
        DELETE
    }
}
