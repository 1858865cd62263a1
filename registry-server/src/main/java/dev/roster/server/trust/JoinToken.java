package dev.roster.server.trust;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The shared secret of a cluster's members: 256 random bits, written as a {@link CheckedSecret} with the prefix
 * {@code roster-join-1.}. No message reveals any part of it.
 */
public final class JoinToken {
    private static final String FAMILY = "roster-join-";
    private static final String PREFIX = FAMILY + "1.";

    private final byte[] secret;

    private JoinToken(byte[] secret) {
        this.secret = secret;
    }

    /** Generates a token. */
    public static JoinToken random(SecureRandom random) {
        byte[] secret = new byte[CheckedSecret.SECRET_BYTES];
        random.nextBytes(secret);
        return new JoinToken(secret);
    }

    /** Returns whether a text has the prefix of a join token. */
    static boolean isMeantBy(String text) {
        return text.startsWith(FAMILY);
    }

    /**
     * Parses a token.
     *
     * @throws IllegalArgumentException with a message that continues "the join token"
     */
    static JoinToken valueOf(String text) {
        return new JoinToken(CheckedSecret.decode(FAMILY, PREFIX, text));
    }

    /**
     * Parses several tokens. The first issues this member's certificate; all are trusted.
     *
     * @param texts one token each; empty ones are ignored
     * @throws IllegalArgumentException with a message that continues "the join token" and says which one is invalid
     */
    static List<JoinToken> valuesOf(Stream<String> texts) {
        List<String> given = texts.map(String::strip).filter(text -> !text.isEmpty()).distinct().toList();
        if (given.isEmpty()) {
            return List.of(valueOf(""));
        }
        List<JoinToken> tokens = new ArrayList<>();
        for (String text : given) {
            try {
                tokens.add(valueOf(text));
            } catch (IllegalArgumentException e) {
                throw given.size() == 1
                        ? e
                        : new IllegalArgumentException(
                                "that is number " + (tokens.size() + 1) + " of " + given.size() + " " + e.getMessage(),
                                e);
            }
        }
        return List.copyOf(tokens);
    }

    /** Returns the text that {@link #valueOf} reads. */
    public String text() {
        return CheckedSecret.encode(PREFIX, secret);
    }

    /** Returns the 256 bits. */
    byte[] secret() {
        return secret.clone();
    }

    @Override
    public String toString() {
        return "JoinToken[***]";
    }
}
