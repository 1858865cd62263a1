package dev.roster.server.config.secret;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.ReadView;

/** The secret stores, as one decision about writes sees them. It reads each secret at most once. Not thread-safe. */
public interface ReferenceReader {

    /** Where the stores' settings are kept, by namespace and name. */
    String STORES = "config/secret-store/";

    /** Where the secrets of Roster's own store are kept, by namespace and path. */
    String OWN_SECRETS = "config/own-secret/";

    /** Creates a reader for each decision. */
    interface Factory {
        ReferenceReader open(ReadView view, SecretVault vault);
    }

    static Key storeKey(NamespaceName namespace, String store) {
        return Key.of(STORES + namespace + '/' + store);
    }

    /** Returns the key, without a value, that records that a namespace has had a store. */
    static Key removedKey(NamespaceName namespace, String store) {
        return Key.of("config/secret-store-removed/" + namespace + '/' + store);
    }

    static KeyRange storeKeys(NamespaceName namespace) {
        return KeyRange.prefix(STORES + namespace + '/');
    }

    static KeyRange ownKeys(NamespaceName namespace) {
        return KeyRange.prefix(OWN_SECRETS + namespace + '/');
    }

    /** Returns whether a namespace has an external store. */
    static boolean hasStore(ReadView view, NamespaceName namespace) {
        return !view.read(storeKeys(namespace), 1).keys().isEmpty();
    }

    /** Returns whether the store of a reference is or was bound; for Roster's own, whether the secret has ever been set. */
    boolean isKnown(NamespaceName namespace, SecretReference reference);

    /** Returns whether a retained version of an item has a value that looks like a reference. */
    boolean isStored(SecretPlace place, String value);

    /** Throws {@link RejectedException} unless an item may have a reference. Does not contact the store. */
    void requireAllowed(SecretPlace place, SecretReference reference);

    /** Returns the compare that holds while a decision about a reference stays right. */
    Compare unchanged(NamespaceName namespace, SecretReference reference);

    /** Returns the value of an allowed reference, or throws {@link RejectedException}. */
    String read(NamespaceName namespace, SecretReference reference);

    /** A reference cannot be used. */
    final class RejectedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final String problem;
        final String expected;
        final boolean temporary;

        /** Takes what is wrong, the fix, and whether the store is at fault. */
        public RejectedException(String problem, String expected, boolean temporary) {
            super(problem, null, false, false);
            this.problem = problem;
            this.expected = expected;
            this.temporary = temporary;
        }
    }
}
