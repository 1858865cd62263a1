package dev.roster.server.security;

import static dev.roster.server.security.SecurityFixture.ADMIN;
import static dev.roster.server.security.SecurityFixture.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.roster.server.security.AccessException.TooManyAttemptsException;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.AccessException.UndecidedException;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoreAuthenticatorTest {
    private static final String WRONG = "wrong horse battery";

    private final SecurityFixture fixture = new SecurityFixture();

    @BeforeEach
    void makeUser() {
        fixture.user("eve", Role.EDITOR);
    }

    @Test
    void knowsAUserByThePassword() {
        assertThat(fixture.logIn("eve", PASSWORD))
                .isEqualTo(new Caller("eve", Rights.of(Role.EDITOR), Caller.Means.PASSWORD,
                        "192.0.2.7", null, SecretsRight.NONE, fixture.store.view().revision().value()));
    }

    @Test
    void demandsCredentials() {
        assertThat(fixture.authenticator.withoutCredentials("192.0.2.7")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"eve", "nobody", "NOT A NAME", ""})
    void doesAsMuchWorkForUsersThatThereAreNot(String name) {
        long before = fixture.hasher.computations();

        refuses(name, WRONG);

        assertThat(fixture.hasher.computations()).isEqualTo(before + 1);
    }

    @Test
    void doesAsMuchWorkForOverlongPasswords() {
        long before = fixture.hasher.computations();

        refuses("eve", "x".repeat(5000));

        assertThat(fixture.hasher.computations()).isEqualTo(before + 1);
    }

    @Test
    void remembersARightPasswordForAWorkingDay() {
        fixture.logIn("eve", PASSWORD);
        long before = fixture.hasher.computations();

        fixture.advance(VerifiedPasswords.LIFETIME.minusNanos(1));
        fixture.logIn("eve", PASSWORD);
        assertThat(fixture.hasher.computations()).isEqualTo(before);

        fixture.advance(Duration.ofNanos(1));
        fixture.logIn("eve", PASSWORD);
        assertThat(fixture.hasher.computations()).isEqualTo(before + 1);
    }

    @Test
    void checksAPasswordOnceForManyRequestsAtOnce() {
        long before = fixture.hasher.computations();

        try (ExecutorService program = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Caller>> callers = Stream.generate(() -> program.submit(() -> fixture.logIn("eve", PASSWORD)))
                    .limit(50).toList();
            assertThat(callers).allSatisfy(caller -> assertThat(caller.get().name()).isEqualTo("eve"));
        }

        assertThat(fixture.hasher.computations()).isEqualTo(before + 1);
    }

    @Test
    void forgetsARememberedPasswordWhenItChanges() {
        fixture.logIn("eve", PASSWORD);

        fixture.users.put(ADMIN, new UserName("eve"), null, "another fine password");

        refuses("eve", PASSWORD);
    }

    @Test
    void forgetsARememberedPasswordWhenTheUserGoes() {
        fixture.user("boss", Role.ADMIN);
        fixture.logIn("eve", PASSWORD);

        fixture.users.delete(ADMIN, new UserName("eve"));

        refuses("eve", PASSWORD);
    }

    @Test
    void usesTheRoleOfNowForARememberedPassword() {
        fixture.logIn("eve", PASSWORD);

        fixture.users.put(ADMIN, new UserName("eve"), Role.READER, null);

        assertThat(fixture.logIn("eve", PASSWORD).rights()).isEqualTo(Rights.of(Role.READER));
    }

    @Test
    void neverLocksOutWhoIsElsewhere() {
        for (int i = 0; i < 3 * LoginThrottle.FAILURES_PER_ADDRESS; i++) {
            tries("eve", "198.51.100." + i % 7);
            tries("nobody-" + i, "198.51.100." + i % 7);
        }
        Instant before = fixture.instant();

        assertThat(fixture.logIn("eve", PASSWORD, "192.0.2.7").name()).isEqualTo("eve");
        assertThat(fixture.instant()).as("at once").isEqualTo(before);
    }

    @Test
    void letsInAfterAMomentWhoSharesTheAddressOfAStranger() {
        for (int i = 0; i < LoginThrottle.FAILURES_PER_ADDRESS + 5; i++) {
            tries("nobody-" + i, "198.51.100.1");
        }
        Instant before = fixture.instant();

        assertThat(fixture.logIn("eve", PASSWORD, "198.51.100.1").name()).isEqualTo("eve");
        assertThat(fixture.instant()).isAfter(before).isBefore(before.plusSeconds(2));
    }

    @Test
    void slowsDownWhoGuesses() {
        Instant begin = fixture.instant();
        for (int i = 0; i < LoginThrottle.FAILURES_PER_USER; i++) {
            refuses("eve", WRONG, "198.51.100.1");
        }
        assertThat(fixture.instant()).isEqualTo(begin);

        for (int i = 0; i < LoginThrottle.FAILURES_PER_USER; i++) {
            refuses("eve", WRONG, "198.51.100.1");
        }
        assertThat(Duration.between(begin, fixture.instant())).isEqualTo(FailedLogins.WINDOW);
        assertThat(fixture.logIn("eve", PASSWORD, "198.51.100.1").name()).isEqualTo("eve");
    }

    @Test
    void givesManyAddressesThatGuessForOneUserFewerAttempts() {
        for (int i = 0; i < LoginThrottle.FAILURES_OF_AN_ATTACK; i++) {
            refuses("eve", WRONG, "198.51.100." + i % 6);
        }

        assertThatExceptionOfType(TooManyAttemptsException.class)
                .isThrownBy(() -> fixture.logIn("eve", WRONG, "198.51.100.1"));
        Instant before = fixture.instant();
        for (int i = 0; i < LoginThrottle.FAILURES_UNDER_ATTACK; i++) {
            refuses("eve", WRONG, "192.0.2.7");
        }
        assertThat(fixture.instant()).isEqualTo(before);
        refuses("eve", WRONG, "192.0.2.7");
        assertThat(fixture.instant()).isAfter(before);
        assertThat(fixture.logIn("eve", PASSWORD, "192.0.2.8").name()).isEqualTo("eve");
    }

    @Test
    void tellsWhoWouldWaitTooLongToComeAgain() {
        FailedLogins failures = new FailedLogins(10, fixture);
        for (int i = 0; i < 10; i++) {
            failures.failed("eve");
        }

        assertThat(failures.await("eve", 10)).isEqualTo(Duration.ofSeconds(6));
        assertThatExceptionOfType(TooManyAttemptsException.class).isThrownBy(() -> failures.await("eve", 10))
                .satisfies(e -> assertThat(e.report().retryAfter()).isEqualTo(Duration.ofSeconds(12)));
        fixture.advance(FailedLogins.WINDOW);
        assertThat(failures.await("eve", 10)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"2001:db8::1, 2001:db8::ffff:1, true", "2001:db8::1, 2001:db8:0:1::1, false",
            "192.0.2.1, 192.0.2.2, false", "192.0.2.1, 192.0.2.1, true"})
    void takesANetworkOfIpv6ForOneAddress(String one, String other, boolean same) {
        assertThat(LoginThrottle.network(one).equals(LoginThrottle.network(other))).isEqualTo(same);
    }

    @Test
    void doesNotLockOutWhoHasSignedInAlready() {
        fixture.logIn("eve", PASSWORD);
        for (int i = 0; i < LoginThrottle.FAILURES_PER_USER; i++) {
            refuses("eve", WRONG);
        }

        assertThat(fixture.logIn("eve", PASSWORD).name()).isEqualTo("eve");
    }

    @Test
    void startsCountingAnewAfterSuccess() {
        for (int i = 0; i < LoginThrottle.FAILURES_PER_USER - 1; i++) {
            refuses("eve", WRONG);
        }
        fixture.logIn("eve", PASSWORD);

        refuses("eve", WRONG);
        refuses("eve", WRONG);
    }

    private StoreAuthenticator authenticator(Store store, BooleanSupplier hasUsers) {
        return new StoreAuthenticator(store, fixture.callers, fixture.hasher, new AuditLog(), fixture.random, fixture,
                fixture::advance, 1, hasUsers);
    }

    private Store leaderless() {
        RacingStore leaderless = new RacingStore(fixture.store);
        leaderless.failLinearizableReads(new StoreUnavailableException(Duration.ofSeconds(1)));
        return leaderless;
    }

    @Test
    void letsInWhomItKnowsWithoutALeader() {
        Tokens.Issued token = fixture.token(fixture.logIn("eve", PASSWORD), null, null);
        StoreAuthenticator authenticator = authenticator(leaderless(), () -> true);

        assertThat(authenticator.authenticate(new Credentials.Password("eve", PASSWORD), "192.0.2.7").name())
                .isEqualTo("eve");
        assertThat(authenticator.authenticate(new Credentials.Bearer(token.secret()), "192.0.2.7").name())
                .isEqualTo("eve");
    }

    private static void assertUndecided(StoreAuthenticator authenticator, Credentials credentials) {
        assertThatExceptionOfType(UndecidedException.class)
                .isThrownBy(() -> authenticator.authenticate(credentials, "192.0.2.7"))
                .satisfies(e -> assertThat(e.report().retryAfter()).isPositive());
    }

    @Test
    void saysNothingAboutOthersWithoutALeader() {
        StoreAuthenticator authenticator = authenticator(leaderless(), () -> true);

        assertUndecided(authenticator, new Credentials.Bearer("rst_" + "A".repeat(43)));
        assertUndecided(authenticator, new Credentials.Password("eve", WRONG));
        assertUndecided(authenticator, new Credentials.Password("nobody", WRONG));
        assertThatExceptionOfType(UnauthenticatedException.class).as("no token at all")
                .isThrownBy(() -> authenticator.authenticate(new Credentials.Bearer("nonsense"), "192.0.2.7"));
    }

    @Test
    void saysNothingAboutAnybodyBeforeThereAreUsers() {
        AtomicBoolean hasUsers = new AtomicBoolean();
        StoreAuthenticator authenticator = authenticator(fixture.store, hasUsers::get);
        Credentials unknown = new Credentials.Bearer("rst_" + "A".repeat(43));

        assertUndecided(authenticator, unknown);
        hasUsers.set(true);

        assertThatExceptionOfType(UnauthenticatedException.class)
                .isThrownBy(() -> authenticator.authenticate(unknown, "192.0.2.7"));
    }

    @Test
    void slowsDownWhoGuessesWithoutALeaderAndNobodyAfterwards() {
        RacingStore store = new RacingStore(fixture.store);
        StoreAuthenticator authenticator = authenticator(store, () -> true);
        store.failLinearizableReads(new StoreUnavailableException(Duration.ofSeconds(1)));
        Instant begin = fixture.instant();
        for (int i = 0; i < LoginThrottle.FAILURES_PER_USER + 1; i++) {
            assertUndecided(authenticator, new Credentials.Password("eve", WRONG));
        }
        assertThat(fixture.instant()).isAfter(begin);

        store.failLinearizableReads(null);
        Instant later = fixture.instant();

        assertThat(authenticator.authenticate(new Credentials.Password("eve", PASSWORD), "192.0.2.7").name())
                .isEqualTo("eve");
        assertThat(fixture.instant()).as("at once").isEqualTo(later);
    }

    @Test
    void boundsTheTableOfFailures() {
        FailedLogins failures = new FailedLogins(1, fixture);

        for (int i = 0; i < FailedLogins.MAX_ENTRIES + 10; i++) {
            failures.failed("user-" + i);
        }

        assertThat(failures.size()).isEqualTo(FailedLogins.MAX_ENTRIES);
        assertThat(failures.areMany("user-" + FailedLogins.MAX_ENTRIES)).isTrue();
        assertThat(failures.areMany("user-1")).isFalse();
    }

    @Test
    void boundsTheRememberedPasswords() {
        VerifiedPasswords<Revision> verified = new VerifiedPasswords<>(fixture.random, fixture);

        for (int i = 0; i < VerifiedPasswords.MAX_ENTRIES + 10; i++) {
            verified.add(new Credentials.Password("user-" + i, PASSWORD), dev.roster.server.store.Revision.ZERO);
        }

        assertThat(verified.size()).isEqualTo(VerifiedPasswords.MAX_ENTRIES);
    }

    @Test
    void tellsNamesAndPasswordsApart() {
        VerifiedPasswords<Revision> verified = new VerifiedPasswords<>(fixture.random, fixture);
        verified.add(new Credentials.Password("ab", "c"), dev.roster.server.store.Revision.ZERO);

        assertThat(verified.contains(new Credentials.Password("a", "bc"), dev.roster.server.store.Revision.ZERO))
                .isFalse();
    }

    @Test
    void printsNoSecrets() {
        assertThat(new Credentials.Password("eve", PASSWORD).toString()).doesNotContain(PASSWORD);
        assertThat(new Credentials.Bearer("rst_secret").toString()).doesNotContain("rst_secret");
        assertThat(fixture.hasher.hash(PASSWORD).toString()).isEqualTo("PasswordHash[***]");
    }

    private void tries(String name, String address) {
        assertThatExceptionOfType(AccessException.class).isThrownBy(() -> fixture.logIn(name, WRONG, address));
    }

    private void refuses(String name, String password) {
        refuses(name, password, "192.0.2.7");
    }

    private void refuses(String name, String password, String address) {
        assertThatExceptionOfType(UnauthenticatedException.class)
                .isThrownBy(() -> fixture.logIn(name, password, address))
                .withMessage("Incorrect name or password");
    }
}
