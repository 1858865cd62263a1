package dev.roster.server.agent.cache;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The cache identity of a token. Its id, the names of its entries and their encryption key (AES-256-GCM) are all
 * derived from the token by HMAC-SHA-256. Tokens cannot be guessed, so there is no key stretching; never pass a
 * password. Immutable.
 */
public final class TokenIdentity {
    private static final String BEARER = "Bearer ";
    private static final int ID_BYTES = 16;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final SecretKeySpec secret;
    private final SecretKeySpec key;
    private final String id;

    /**
     * The cache key of one response.
     *
     * @param id reveals nothing without the token
     */
    public record Slot(TokenIdentity holder, String id) {}

    /** Takes the Authorization header; it is empty if security is disabled, and then any user can read the entries. */
    public TokenIdentity(String authorization) {
        secret = new SecretKeySpec(("roster-agent:" + authorization).getBytes(StandardCharsets.UTF_8), "HmacSHA256");
        key = new SecretKeySpec(derive("key"), "AES");
        id = name("holder");
    }

    /** Returns the identity of an Authorization header; empty for a password, which files would expose to guessing. */
    public static Optional<TokenIdentity> of(String authorization) {
        return authorization.isEmpty() || authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())
                ? Optional.of(new TokenIdentity(authorization))
                : Optional.empty();
    }

    /** Identifies a token without revealing it; "" for a password. */
    public static String idOf(String authorization) {
        return of(authorization).map(TokenIdentity::id).orElse("");
    }

    /** Returns its name in the cache. */
    public String id() {
        return id;
    }

    /** Returns the cache key for a request. */
    public Slot slot(String question) {
        return new Slot(this, name("slot:" + question));
    }

    byte[] seal(String slot, byte[] plain, RandomGenerator random) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        try {
            byte[] sealed = cipher(Cipher.ENCRYPT_MODE, slot, nonce).doFinal(plain);
            return ByteBuffer.allocate(NONCE_BYTES + sealed.length).put(nonce).put(sealed).array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has AES-GCM", e);
        }
    }

    /** Decrypts an entry; empty if it is corrupt or belongs to another slot. */
    Optional<byte[]> open(String slot, byte[] sealed) {
        if (sealed.length < NONCE_BYTES + TAG_BITS / Byte.SIZE) {
            return Optional.empty();
        }
        try {
            return Optional.of(cipher(Cipher.DECRYPT_MODE, slot, sealed).doFinal(sealed, NONCE_BYTES,
                    sealed.length - NONCE_BYTES));
        } catch (GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    private Cipher cipher(int mode, String slot, byte[] nonceFirst) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonceFirst, 0, NONCE_BYTES));
        cipher.updateAAD(slot.getBytes(StandardCharsets.US_ASCII));
        return cipher;
    }

    private String name(String purpose) {
        return HexFormat.of().formatHex(derive(purpose), 0, ID_BYTES);
    }

    private byte[] derive(String purpose) {
        try {
            Mac mac = Mac.getInstance(secret.getAlgorithm());
            mac.init(secret);
            return mac.doFinal(purpose.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has HMAC-SHA-256", e);
        }
    }
}
