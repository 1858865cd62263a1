package dev.roster.server.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import org.junit.jupiter.api.Test;

class PasswordHasherTest {
    private final PasswordHasher hasher = new PasswordHasher(new SecureRandom(), PasswordHasher.ITERATIONS);

    @Test
    void slowsDownGuessesOfWhatPeopleChoose() {
        PasswordHash hash = hasher.hash("a fine password");

        assertThat(hash.iterations()).isEqualTo(PasswordHasher.ITERATIONS);
        assertThat(hasher.matches("a fine password", hash)).isTrue();
        assertThat(hasher.matches("another password", hash)).isFalse();
    }

    @Test
    void isQuickWithWhatNobodyGuesses() {
        PasswordHash hash = hasher.hashRandom("wTq8MsBnUc2hZr5KfYd9JpXe");

        assertThat(hash.iterations()).isEqualTo(PasswordHasher.RANDOM_ITERATIONS);
        assertThat(hasher.matches("wTq8MsBnUc2hZr5KfYd9JpXe", hash)).isTrue();
        assertThat(hasher.matches("wTq8MsBnUc2hZr5KfYd9JpXf", hash)).isFalse();
    }

    @Test
    void knowsNoPasswordOfNobody() {
        assertThat(hasher.matches("a fine password", null)).isFalse();
    }
}
