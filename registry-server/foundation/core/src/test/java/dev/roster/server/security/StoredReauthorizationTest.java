package dev.roster.server.security;

import static dev.roster.server.security.SecurityFixture.ADMIN;
import static dev.roster.server.security.SecurityFixture.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.roster.server.security.AccessException.UnauthenticatedException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StoredReauthorizationTest {
    private static final UserName EVE = new UserName("eve");

    private final SecurityFixture fixture = new SecurityFixture();
    private final Reauthorization reauthorization = new StoredReauthorization(fixture.store, fixture.callers, fixture);

    @BeforeEach
    void makeUser() {
        fixture.user("eve", Role.EDITOR);
    }

    private Caller byToken(@Nullable Duration ttl) {
        return fixture.show(fixture.token(fixture.logIn("eve", PASSWORD), null, ttl).secret());
    }

    @Test
    void lastsUntilTheTokenExpires() {
        Caller eve = byToken(Duration.ofMinutes(2));
        assertThat(reauthorization.bound(eve, Duration.ofMinutes(1))).isEqualTo(Duration.ofMinutes(1));
        assertThat(reauthorization.bound(eve, Duration.ofHours(1))).isEqualTo(Duration.ofMinutes(2));

        fixture.advance(Duration.ofMinutes(3));

        assertThat(reauthorization.bound(eve, Duration.ofHours(1))).isZero();
        assertThat(reauthorization.holds(eve)).isFalse();
        assertThatExceptionOfType(UnauthenticatedException.class).isThrownBy(() -> reauthorization.present(eve));
    }

    @Test
    void endsForAPasswordWithAnyChangeOfTheUser() {
        Caller eve = fixture.logIn("eve", PASSWORD);
        assertThat(reauthorization.holds(eve)).isTrue();
        assertThat(reauthorization.bound(eve, Duration.ofHours(1))).isEqualTo(Duration.ofHours(1));

        fixture.users.put(ADMIN, EVE, null, "another fine password");

        assertThat(reauthorization.holds(eve)).isFalse();
    }

    @Test
    void endsForATokenWhenAnAdminResetsThePassword() {
        Caller eve = byToken(null);

        fixture.users.put(ADMIN, EVE, null, "another fine password");

        assertThat(reauthorization.holds(eve)).isFalse();
    }

    @Test
    void goesOnForATokenThatAResetKeeps() {
        Caller eve = byToken(null);

        fixture.users.put(ADMIN, EVE, null, "another fine password", null, true);
        assertThat(reauthorization.holds(eve)).isTrue();

        fixture.users.put(ADMIN, EVE, Role.READER, null);
        assertThat(reauthorization.holds(eve)).isFalse();
        assertThat(reauthorization.present(eve).rights()).as("but it may still read").isEqualTo(Rights.of(Role.READER));
        assertThatExceptionOfType(UnauthenticatedException.class).isThrownBy(() -> reauthorization.check(eve));
    }

    @Test
    void followsTheKeysOnWhichItDepends() {
        Caller eve = byToken(null);

        assertThat(reauthorization.ranges(eve)).hasSize(3).contains(StoredGrants.changes())
                .anySatisfy(range -> assertThat(range.contains(StoredUser.key(EVE))).isTrue())
                .anySatisfy(range -> assertThat(range.contains(fixture.store.view().read(StoredToken.ALL, 1).keys()
                        .getFirst().key())).isTrue());
        assertThat(reauthorization.ranges(fixture.logIn("eve", PASSWORD))).hasSize(2);
    }
}
