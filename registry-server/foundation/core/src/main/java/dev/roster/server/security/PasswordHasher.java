package dev.roster.server.security;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.store.Value;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.concurrent.atomic.LongAdder;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Hashes passwords and compares them in constant time. For user-chosen passwords both deliberately take about 0.1 s of
 * CPU time, which an attacker with stolen hashes pays per guess. Thread-safe.
 */
public final class PasswordHasher {

    /** Iterations for new hashes, as OWASP has recommended for PBKDF2 with HMAC-SHA-512 since 2023. */
    public static final int ITERATIONS = 210_000;

    /**
     * Iterations for generated passwords. 140 random bits cannot be guessed at any speed, so the minimum of NIST SP
     * 800-132 is enough.
     */
    static final int RANDOM_ITERATIONS = 1_000;

    /** Shortest password, in characters. */
    static final int MIN_CHARACTERS = 12;

    /** Longest password, in characters. */
    static final int MAX_CHARACTERS = 200;

    private static final String ALGORITHM = "PBKDF2WithHmacSHA512";
    private static final int SALT_BYTES = 16;
    private static final int HASH_BYTES = 32;

    private final SecureRandom random;
    private final int iterations;
    private final PasswordHash nobody;
    private final LongAdder computations = new LongAdder();

    /**
     * Creates a hasher.
     *
     * @param iterations iterations for new hashes; {@link #ITERATIONS} except in tests
     */
    public PasswordHasher(SecureRandom random, int iterations) {
        this.random = random;
        this.iterations = iterations;
        this.nobody = new PasswordHash(iterations, Value.of(salt()), Value.of(new byte[HASH_BYTES]));
    }

    /**
     * Hashes a new password.
     *
     * @throws InvalidArgumentException if it is too short or too long
     */
    PasswordHash hash(String password) {
        return hashOfAtLeast(MIN_CHARACTERS, password);
    }

    /** Hashes a new password with another minimum length. */
    PasswordHash hashOfAtLeast(int minCharacters, String password) {
        if (password.length() < minCharacters || password.length() > MAX_CHARACTERS) {
            throw new InvalidArgumentException("password", null,
                    minCharacters + " to " + MAX_CHARACTERS + " characters");
        }
        return hash(password, iterations);
    }

    /** Hashes a password that {@link PasswordFile} just generated, cheaply, so that the first start is not delayed. */
    PasswordHash hashRandom(String password) {
        return hash(password, Math.min(iterations, RANDOM_ITERATIONS));
    }

    /** Returns a hash that no password has. */
    PasswordHash unmatchable() {
        return nobody;
    }

    private PasswordHash hash(String password, int times) {
        computations.increment();
        byte[] salt = salt();
        return new PasswordHash(times, Value.of(salt), Value.of(compute(password, salt, times)));
    }

    /**
     * Checks a password. Every failure costs as much as a new hash, even without an expected hash, so that timing does
     * not reveal whether a user exists or has a generated password.
     */
    boolean matches(String password, @Nullable PasswordHash expected) {
        PasswordHash hash = expected == null ? nobody : expected;
        boolean right = isHashOf(password, hash) && expected != null;
        if (!right && hash.iterations() < iterations) {
            compute(password, hash.salt().toBytes(), iterations - hash.iterations());
        }
        return right;
    }

    /** Checks a password without padding the time; use it only where timing is no secret. */
    boolean isHashOf(String password, PasswordHash hash) {
        computations.increment();
        return MessageDigest.isEqual(compute(password, hash.salt().toBytes(), hash.iterations()),
                hash.hash().toBytes());
    }

    /** Returns how many hashes have been computed. */
    long computations() {
        return computations.sum();
    }

    private static byte[] compute(String password, byte[] salt, int times) {
        PBEKeySpec spec = new PBEKeySpec(password.toCharArray(), salt, times, HASH_BYTES * Byte.SIZE);
        try {
            return SecretKeyFactory.getInstance(ALGORITHM).generateSecret(spec).getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java runtime has " + ALGORITHM, e);
        } finally {
            spec.clearPassword();
        }
    }

    private byte[] salt() {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        return salt;
    }
}
