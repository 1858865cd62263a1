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
 * Turns passwords into hashes and compares them in constant time. Both take about a tenth of a second of processor time for passwords
 * that people have chosen, by design: whoever steals the hashes pays it for every guess. May be used by any thread.
 */
public final class PasswordHasher {

    /** Repetitions for new hashes: the figure that OWASP recommends for PBKDF2 with HMAC-SHA-512 since 2023. */
    public static final int ITERATIONS = 210_000;

    /**
     * Repetitions for passwords that are random. They slow down guesses, and nobody guesses 140 random bits at any speed: as little as
     * NIST SP 800-132 has for any password will do.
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
     * Makes a hasher.
     *
     * @param iterations repetitions for new hashes, {@link #ITERATIONS} unless a test is in a hurry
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
        if (password.length() < MIN_CHARACTERS || password.length() > MAX_CHARACTERS) {
            throw new InvalidArgumentException("password", null,
                    MIN_CHARACTERS + " to " + MAX_CHARACTERS + " characters");
        }
        return hash(password, iterations);
    }

    /** Hashes a new password that {@link PasswordFile} has just made up: in no time, which a first start would wait for. */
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
     * Tells whether a password is the right one. Any wrong one takes as much work as a new hash does, also where there is none to compare
     * it with, so that the time taken does not tell whether a user exists, or has a random password.
     */
    boolean matches(String password, @Nullable PasswordHash expected) {
        PasswordHash hash = expected == null ? nobody : expected;
        boolean right = isHashOf(password, hash) && expected != null;
        if (!right && hash.iterations() < iterations) {
            compute(password, hash.salt().toBytes(), iterations - hash.iterations());
        }
        return right;
    }

    /** Tells whether a hash is that of a password, to those who may know how long it takes. */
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
