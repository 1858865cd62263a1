package dev.roster.api.security;

import org.jspecify.annotations.Nullable;

/**
 * The result of a verification of the audit log.
 *
 * @param intact whether every entry is valid
 * @param first number of the first entry that is kept
 * @param last number of the last one
 * @param verified how many were found valid, from the first on
 * @param head hash of the last entry; record it to check later whether that entry is still the same
 * @param pending entries that are stored and not in the chain yet
 * @param badEntry number of the first invalid entry, null if all are valid
 * @param problem what is wrong with it, null if nothing is
 */
public record AuditVerification(boolean intact, long first, long last, long verified, String head, long pending,
        @Nullable Long badEntry, @Nullable String problem) {}
