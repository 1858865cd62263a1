package dev.roster.server.config.reference;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.secret.ReferenceReader.RejectedException;
import dev.roster.server.config.secret.ReferenceValues;
import dev.roster.server.config.secret.SecretPlace;
import dev.roster.server.config.secret.SecretReference;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.store.ReadView;

/** Resolves the references to Roster's own store for one decision about writes. */
final class OwnReferences {

    /** Limit (Configuration): Items that refer to one secret of Roster's own store. */
    static final int MAX_ITEMS = 200;

    private OwnReferences() {}

    /** Throws {@link RejectedException} unless an item may have a reference. */
    static void requireAllowed(ReadView view, SecretPlace place, SecretReference reference) {
        SecretName name = SecretName.of(place.namespace(), reference).filter(_ -> !reference.field().isEmpty())
                .orElseThrow(() -> new RejectedException("found a malformed reference to a secret",
                        "an application, a name and a field, as in {roster}orders/db#password", false));
        OwnSecret secret = OwnSecret.of(view, name);
        String item = place.item();
        boolean has = ReferenceValues.of(view, place).entries().stream()
                .anyMatch(
                        entry -> entry.reference().isBeside(reference) && ReferenceStatuses.isUsed(view, place, entry));
        if (!(has ? secret.reaches(item) : secret.admits(view, item))) {
            String owner = name.owner().name().value();
            throw new RejectedException("item " + item + " may not refer to " + reference,
                    "a secret of its own application"
                            + (item.startsWith(owner + "-")
                                    ? " (if it is a profile of " + owner + ", add that with 'roster app " + owner
                                            + " --profiles')"
                                    : "")
                            + ", or one that an admin has shared with it by 'roster secrets set " + name
                            + " --share-with'",
                    false);
        }
        if (!has && SecretChange.holders(view, name).size() >= MAX_ITEMS) {
            throw new RejectedException(MAX_ITEMS + " items refer to the secret " + name + " already",
                    "one reference in an item that they share", false);
        }
    }

    /** Returns the value of an allowed reference, or throws {@link RejectedException}. */
    static String read(ReadView view, SecretVault vault, NamespaceName namespace, SecretReference reference) {
        return OwnSecret.find(view, namespace, reference)
                .map(secret -> secret.open(vault).current().get(reference.field()))
                .orElseThrow(() -> new RejectedException(
                        "the secret " + reference + " is not set in namespace " + namespace,
                        "a value for it, set in the console or by 'roster secrets set " + reference.path() + " "
                                + reference.field() + " --namespace=" + namespace + "'",
                        false));
    }
}
