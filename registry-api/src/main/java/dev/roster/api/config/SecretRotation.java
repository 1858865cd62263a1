package dev.roster.api.config;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The progress of re-encryption with a new data key.
 *
 * @param key id of the key that is to encrypt everything
 * @param startedAt when it began
 * @param checked documents that were examined, history and drafts included
 * @param reencrypted those that had to be re-encrypted
 * @param unreadable those whose secrets do not decrypt, and were left as they are
 * @param finishedAt when it ended, null while it is running
 */
public record SecretRotation(String key, Instant startedAt, long checked, long reencrypted, long unreadable,
        @Nullable Instant finishedAt) {}
