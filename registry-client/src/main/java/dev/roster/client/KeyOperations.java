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
 * The keys of a namespace: the same that clients of etcd v3 see. Keys and prefixes are encoded as
 * {@link dev.roster.api.kv.KeyText} describes; pass externally supplied ones through {@code KeyText.of}.
 *
 * <p>A write that may have been executed is never retried, since it could overwrite another client's later write, or
 * fail because the first attempt succeeded. It throws a {@link RosterOutcomeUnknownException}; read the key to find
 * out. Thread-safe.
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

    /** Returns a page of the same keys in the given order. */
    KeyListing list(PageRequest page, Sort sort, boolean descending);

    /** Returns a page in which keys with a further slash after the prefix are gathered in directories. */
    KeyListing listDirectory(PageRequest page);

    /** Returns a page of a key's retained history, newest first. */
    Page<KeyChange> history(String key, PageRequest page);

    /** Sets a key to a text value unconditionally. It has no lease afterwards. */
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

    /** Sets a key, without a lease, if it has the expected text, and returns whether it had. */
    default boolean compareAndSet(String key, String expected, String value) {
        return transact(List.of(KeyCondition.hasValue(key, expected)), List.of(KeyOperation.put(key, value)), List.of())
                .succeeded();
    }

    /**
     * Creates a sequential key in a directory, which sorts after all keys appended there before.
     *
     * @param ttl when it is deleted unless its lease is renewed, in whole seconds; null for never
     */
    KeyWritten append(String directory, byte[] value, @Nullable Duration ttl);

    /** Deletes a key, and returns whether there was one. */
    boolean delete(String key);

    /**
     * Deletes a key that was last written at a revision.
     *
     * @throws RosterRejectedException with {@code key-mismatch} if it was not, or is gone
     */
    void delete(String key, long modRevision);

    /**
     * Deletes all keys with a prefix, at one revision.
     *
     * @param prefix not empty
     */
    KeysDeleted deleteAll(String prefix);

    /** Executes the first list of operations if all conditions hold, otherwise the second, at one revision. */
    KeyTransactionResult transact(List<KeyCondition> when, List<KeyOperation> then, List<KeyOperation> otherwise);

    /** Creates a lease of whole seconds that several keys can share. */
    KeyLease grantLease(Duration ttl);

    /** Returns a lease, empty if it has ended. */
    Optional<KeyLease> findLease(String id);

    /** Resets a lease's time to live; empty if it has ended, and its keys are gone. */
    Optional<KeyLease> renewLease(String id);

    /** Revokes a lease and deletes its keys, and returns whether there was one. */
    boolean revokeLease(String id);

    /**
     * Watches a key, whether or not it exists yet. Returns immediately.
     *
     * @param since the last revision that the caller has seen; null to begin with a snapshot
     */
    KeyWatch watch(String key, @Nullable Long since, KeyListener listener);

    /** Watches all keys with a prefix, as {@link #watch} does for one key. */
    KeyWatch watchAll(String prefix, @Nullable Long since, KeyListener listener);

    /** Watches a key or prefix of any namespace and tree, such as Consul's. */
    KeyWatch watchTarget(KeyTarget target, @Nullable Long since, KeyListener listener);
}
