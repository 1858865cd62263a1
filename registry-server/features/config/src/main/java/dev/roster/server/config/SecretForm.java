package dev.roster.server.config;

/** How secrets are shown. */
public enum SecretForm {
    /** Replaced by a fixed mask. */
    MASKED,
    /** Encrypted, as stored; can be submitted again in place of the secret. */
    CIPHER,
    /** In plaintext. */
    PLAIN
}
