package dev.roster.server.security;

import static dev.roster.server.security.SecurityFixture.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.security.AccessException.AccessConflictException;
import dev.roster.server.security.AccessException.ConsoleSessionNotFoundException;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.ConsoleSessions.Contents;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two instances on one store stand for two members. */
class ConsoleSessionsTest {
    private static final String HANDLE = handle(0);
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    private final SecurityFixture fixture = new SecurityFixture();
    private final ConsoleSessions leader = member();
    private final ConsoleSessions follower = member();
    private String token;

    @BeforeEach
    void signIn() {
        fixture.user("eve", Role.EDITOR);
        token = fixture.tokens.issue(fixture.logIn("eve", PASSWORD), "console", null, null).secret();
        leader.open(fixture.show(token), HANDLE, "first", TIMEOUT);
    }

    @Test
    void endsOnEveryMemberWithItsToken() {
        assertThat(follower.read(HANDLE)).isEqualTo(new Contents("first", 1));

        follower.close(HANDLE, "192.0.2.7");
        follower.storeUses();

        assertEnded(HANDLE);
        assertThatExceptionOfType(UnauthenticatedException.class).isThrownBy(() -> fixture.show(token));
    }

    @Test
    void livesWhileAnyMemberUsesItAndEndsWhenIdle() {
        for (int i = 0; i < 3; i++) {
            fixture.advance(TIMEOUT.minusSeconds(1));
            leader.expire();
            follower.read(HANDLE);
            follower.storeUses();
        }

        fixture.advance(TIMEOUT);
        assertEnded(HANDLE);
        fixture.advance(ConsoleSessions.GRACE);
        leader.expire();
        assertThat(fixture.store.view().count(StoredConsoleSession.ALL)).isZero();
        assertThatExceptionOfType(UnauthenticatedException.class).isThrownBy(() -> fixture.show(token));
    }

    @Test
    void livesWithoutWritesAsDuringALossOfQuorumButNotForEver() {
        Revision before = fixture.store.view().revision();
        Instant end = fixture.instant().plus(ConsoleSessions.MAX_AGE);
        while (fixture.instant().isBefore(end)) {
            follower.read(HANDLE);
            fixture.advance(TIMEOUT.dividedBy(2));
        }

        assertThat(fixture.store.view().revision()).isEqualTo(before);
        assertEnded(HANDLE);
    }

    @Test
    void storesFewOfManyUses() {
        long before = fixture.store.view().revision().value();
        for (int i = 0; i < 360; i++) {
            fixture.advance(Duration.ofSeconds(5));
            follower.read(HANDLE);
            follower.storeUses();
        }

        assertThat(fixture.store.view().revision().value() - before).isEqualTo(10);
    }

    @Test
    void givesTheLockToOneUntilTheDataIsReplacedOrItsTimeIsUp() {
        leader.lock(HANDLE, 1);
        assertThatExceptionOfType(AccessConflictException.class).isThrownBy(() -> follower.lock(HANDLE, 1));
        fixture.advance(ConsoleSessions.LOCK_TIME);
        follower.lock(HANDLE, 1);

        follower.replace(fixture.show(token), HANDLE, 1, "second", TIMEOUT);

        assertThat(leader.read(HANDLE)).isEqualTo(new Contents("second", 2));
        assertThatExceptionOfType(AccessConflictException.class).isThrownBy(() -> leader.lock(HANDLE, 1));
        leader.lock(HANDLE, 2);
    }

    @Test
    void replacesNeitherAnotherUsersSessionNorOneThatHasEnded() {
        Caller eve = fixture.show(token);
        assertThatExceptionOfType(ConsoleSessionNotFoundException.class)
                .isThrownBy(() -> leader.replace(person("bob"), HANDLE, 1, "second", TIMEOUT));
        assertThatExceptionOfType(AccessConflictException.class)
                .isThrownBy(() -> leader.open(person("bob"), HANDLE, "second", TIMEOUT));

        leader.close(HANDLE, "");

        assertThatExceptionOfType(ConsoleSessionNotFoundException.class)
                .isThrownBy(() -> leader.replace(eve, HANDLE, 1, "second", TIMEOUT));
    }

    @Test
    void takesNoTokenOfAProgramSinceItWouldBeRevoked() {
        Caller program = fixture.show(fixture.token(fixture.logIn("eve", PASSWORD), null, null).secret());

        assertThatExceptionOfType(AccessConflictException.class)
                .isThrownBy(() -> leader.open(program, handle(1), "x", TIMEOUT));
    }

    @Test
    void endsTheLeastRecentlyUsedSessionOfAUserWithTooMany() {
        for (int i = 1; i <= ConsoleSessions.MAX_PER_USER; i++) {
            fixture.advance(Duration.ofSeconds(1));
            leader.open(person("bob"), handle(i), "x", TIMEOUT);
        }
        leader.read(handle(1));

        leader.open(person("bob"), handle(999), "x", TIMEOUT);

        assertEnded(handle(2));
        assertThat(fixture.store.view().count(StoredConsoleSession.ALL)).isEqualTo(ConsoleSessions.MAX_PER_USER + 1);
    }

    @Test
    void boundsTheSizeOfOneAndOfAll() {
        String largest = "x".repeat(ConsoleSessions.MAX_DATA_CHARACTERS);
        assertThatExceptionOfType(InvalidArgumentException.class)
                .isThrownBy(() -> leader.open(person("bob"), handle(1), largest + "x", TIMEOUT));

        // Few oversized records fill the room faster than five hundred sign-ins.
        for (int i = 1; i <= 24; i++) {
            Outcome.await(fixture.store.commit(Txn.of(new StoredConsoleSession(StoredConsoleSession.key(handle(i)),
                    new Revision(0), "bob", null, fixture.instant(), fixture.instant(), TIMEOUT, Instant.EPOCH, 1,
                    "x".repeat((1 << 20) - 1024)).put())));
        }

        assertThatExceptionOfType(AccessConflictException.class)
                .isThrownBy(() -> leader.open(person("ann"), handle(99), largest, TIMEOUT))
                .withMessageContaining("24 MiB");
        assertThat(leader.replace(fixture.show(token), HANDLE, 1, largest, TIMEOUT).version()).isEqualTo(2);
    }

    @Test
    void boundsTheBytesOfOneUserAlsoWhenSessionsGrow() {
        String largest = "x".repeat(ConsoleSessions.MAX_DATA_CHARACTERS);
        for (int i = 1; i <= 6; i++) {
            fixture.advance(Duration.ofSeconds(1));
            leader.open(person("bob"), handle(i), "x", TIMEOUT);
            leader.replace(person("bob"), handle(i), 1, largest, TIMEOUT);
        }

        assertEnded(handle(1));
        assertThat(leader.read(handle(2)).data()).isEqualTo(largest);
    }

    @Test
    void keepsItsStoredFormWhichLacksTheHandle() {
        var session = new StoredConsoleSession(StoredConsoleSession.key(HANDLE), new Revision(7), "eve",
                new TokenId("0123456789abcdef"), Instant.ofEpochSecond(1), Instant.ofEpochSecond(2), TIMEOUT,
                Instant.ofEpochSecond(3), 4, "data");
        String sample = "010365766501103031323334353637383961626364656602000400901c000600080464617461";

        assertThat(HexFormat.of().formatHex(session.put().value().toBytes())).isEqualTo(sample);
        assertThat(StoredConsoleSession.of(new KeyValue(session.key(), Value.of(HexFormat.of().parseHex(sample)),
                new Revision(7), new Revision(7), 1, LeaseId.NONE))).isEqualTo(session);
        assertThat(session.key().utf8()).doesNotContain(HANDLE);
    }

    private void assertEnded(String handle) {
        assertThatExceptionOfType(ConsoleSessionNotFoundException.class).isThrownBy(() -> leader.read(handle));
        assertThatExceptionOfType(ConsoleSessionNotFoundException.class).isThrownBy(() -> follower.read(handle));
    }

    private ConsoleSessions member() {
        return new ConsoleSessions(fixture.store, fixture.tokens, new AuditLog(), fixture);
    }

    private static Caller person(String name) {
        return new Caller(name + "@sso", Rights.of(Role.READER), Caller.Means.TOKEN, "192.0.2.7", null,
                SecretsRight.NONE, 0, new ExternalIdentity.Person("sso", name, new TreeSet<>(), Instant.MAX));
    }

    private static String handle(int number) {
        return "%043d".formatted(number);
    }
}
