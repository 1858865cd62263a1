package dev.roster.client;

import dev.roster.api.Page;
import dev.roster.api.kv.KeyChange;
import dev.roster.api.kv.KeyCondition;
import dev.roster.api.kv.KeyEntry;
import dev.roster.api.kv.KeyLease;
import dev.roster.api.kv.KeyListing;
import dev.roster.api.kv.KeyOperation;
import dev.roster.api.kv.KeyTarget;
import dev.roster.api.kv.KeyTransactionResult;
import dev.roster.api.kv.KeyWritten;
import dev.roster.api.kv.KeysDeleted;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a namespace: the same that clients of etcd v3 see. Keys and prefixes are spelled as
 * {@link dev.roster.api.kv.KeyText} says; pass those that others choose through {@code KeyText.of}.
 *
 * <p>A write that may have been carried out is never sent again, since it could undo what another has written meanwhile, or fail by
 * its own success. It ends with a {@link RosterOutcomeUnknownException}; read the key to find out. May be used by any thread.
 */
public interface KeyOperations {

    /** What keys are sorted by. */
    enum Sort {
        KEY, CREATED, MODIFIED
    }

    /** Returns a key, empty if there is none. */
    Optional<KeyEntry> find(String key);

    /**
     * Returns a key as it was at a revision, empty if there was none.
     *
     * @throws RosterRejectedException with {@code revision-compacted} if the revision is no longer kept
     */
    Optional<KeyEntry> find(String key, long revision);

    /** Returns a page of the keys with the request's prefix, at any depth, in the order of their bytes. */
    default KeyListing list(PageRequest page) {
        return list(page, Sort.KEY, false);
    }

    /** Returns such a page in another order. */
    KeyListing list(PageRequest page, Sort sort, boolean descending);

    /** Returns a page in which keys with a further slash after the prefix are gathered in directories. */
    KeyListing listDirectory(PageRequest page);

    /** Returns a page of what happened to a key, newest first, as far as it is kept. */
    Page<KeyChange> history(String key, PageRequest page);

    /** Sets a key to a text, whatever it was. It has no lease afterwards. */
    default KeyWritten put(String key, String value) {
        return put(key, value, PutOptions.none());
    }

    /** Sets a key to a text, as {@link #put(String, byte[], PutOptions)} does to bytes. */
    default KeyWritten put(String key, String value, PutOptions options) {
        return put(key, value.getBytes(StandardCharsets.UTF_8), options);
    }

    /**
     * Sets a key.
     *
     * @throws RosterRejectedException with {@code key-mismatch} if the condition of the options does not hold, or
     *     {@code lease-not-found}
     */
    KeyWritten put(String key, byte[] value, PutOptions options);

    /** Sets a key, without a lease, if it has the expected text, and tells whether it had. */
    default boolean compareAndSet(String key, String expected, String value) {
        return transact(List.of(KeyCondition.hasValue(key, expected)), List.of(KeyOperation.put(key, value)), List.of())
                .succeeded();
    }

    /**
     * Makes a key in a directory that sorts after all that were made there in this way.
     *
     * @param ttl when it is deleted unless its lease is renewed, in whole seconds; null for never
     */
    KeyWritten append(String directory, byte[] value, @Nullable Duration ttl);

    /** Deletes a key, and tells whether there was one. */
    boolean delete(String key);

    /**
     * Deletes a key that was last written at a revision.
     *
     * @throws RosterRejectedException with {@code key-mismatch} if it was not, or is gone
     */
    void delete(String key, long modRevision);

    /**
     * Deletes all keys that begin alike, at one revision.
     *
     * @param prefix not empty
     */
    KeysDeleted deleteAll(String prefix);

    /** Carries out the first operations if all conditions hold, and else the others, at one revision. */
    KeyTransactionResult transact(List<KeyCondition> when, List<KeyOperation> then, List<KeyOperation> otherwise);

    /** Makes a lease of whole seconds that several keys can share. */
    KeyLease grantLease(Duration ttl);

    /** Returns a lease, empty if it has ended. */
    Optional<KeyLease> findLease(String id);

    /** Gives a lease its whole time again; empty if it has ended, and its keys are gone. */
    Optional<KeyLease> renewLease(String id);

    /** Ends a lease and deletes its keys, and tells whether there was one. */
    boolean revokeLease(String id);

    /**
     * Follows a key, whether or not it exists yet. Returns at once.
     *
     * @param since the last revision that the caller has seen; null to begin with a snapshot
     */
    KeyWatch watch(String key, @Nullable Long since, KeyListener listener);

    /** Follows all keys that begin alike, as {@link #watch} does one. */
    KeyWatch watchAll(String prefix, @Nullable Long since, KeyListener listener);

    /** Watches a key or prefix of any namespace and tree, such as Consul's. Older servers reject a target with a tree. */
    default KeyWatch watchTarget(KeyTarget target, @Nullable Long since, KeyListener listener) {
        throw new UnsupportedOperationException("watchTarget");
    }
}
