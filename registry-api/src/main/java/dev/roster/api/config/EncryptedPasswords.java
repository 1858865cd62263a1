package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of encrypting plain passwords.
 *
 * @param versions the new versions; empty if they wait for review
 * @param changeSet the change set that waits for review, null if none is required
 * @param notice why to rotate the passwords, as readable text
 */
public record EncryptedPasswords(List<ItemVersion> versions, @Nullable Long changeSet, String notice) {
    public EncryptedPasswords {
        versions = List.copyOf(versions);
    }
}
