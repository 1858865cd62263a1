package dev.roster.api.config;

/**
 * The result of a rotation of the master key.
 *
 * @param masterKey id of the master key that wraps data keys now
 * @param rewrapped data keys that were rewrapped
 * @param remaining data keys that another master key still wraps: repeat the request
 */
public record MasterKeyRotation(String masterKey, int rewrapped, int remaining) {}
