package dev.roster.server.security;

import static dev.roster.server.security.SecurityFixture.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.roster.server.security.AccessException.UnauthenticatedException;
import io.micrometer.core.instrument.Gauge;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UsedTokensTest {
    private static final Duration QUARTER = Duration.ofDays(90);

    private final SecurityFixture fixture = new SecurityFixture();

    @BeforeEach
    void makeUser() {
        fixture.user("eve", Role.EDITOR);
    }

    @Test
    void measuresATokenThatIsShownAndEndsSoon() {
        Tokens.Issued issued = issue(QUARTER);
        fixture.show(issued.secret());
        assertThat(measured()).as("there are three months").isEmpty();

        fixture.advance(Duration.ofDays(83));
        assertThat(measured()).as("nobody has shown it lately").isEmpty();
        fixture.show(issued.secret());

        assertThat(measured()).containsExactly(Map.entry(issued.token().id() + " of eve", days(7)));
        fixture.advance(Duration.ofDays(1));
        assertThat(measured()).containsValue(days(6));
    }

    @Test
    void passesOverTokensThatWereMadeForAShortTime() {
        fixture.show(issue(UsedTokens.LONG.minusSeconds(1)).secret());
        Tokens.Issued longer = issue(UsedTokens.LONG);
        fixture.show(longer.secret());

        assertThat(measured()).containsOnlyKeys(longer.token().id() + " of eve");
    }

    @Test
    void forgetsATokenInWhosePlaceThereIsAnother() {
        Tokens.Issued issued = issue(Duration.ofDays(20));
        fixture.show(issued.secret());
        fixture.advance(UsedTokens.RECENT);
        assertThat(measured()).hasSize(1);

        fixture.advance(Duration.ofSeconds(1));

        assertThat(measured()).isEmpty();
    }

    @Test
    void forgetsARevokedTokenAtOnce() {
        Tokens.Issued issued = issue(Duration.ofDays(20));
        fixture.show(issued.secret());
        assertThat(measured()).hasSize(1);

        fixture.tokens.revoke(eve(), issued.token().id());

        assertThat(measured()).isEmpty();
    }

    @Test
    void goesOnAboutATokenThatIsShownAfterItsEnd() {
        Tokens.Issued issued = issue(Duration.ofDays(20));
        for (int day = 0; day < 22; day++) {
            fixture.advance(Duration.ofDays(1));
            show(issued, day < 19);
        }
        assertThat(measured()).containsValue(days(-2));

        issue(QUARTER);
        assertThat(fixture.store.view().read(StoredToken.withId(issued.token().id()), 1).keys())
                .as("the next one that was made has cleared it away").isEmpty();

        assertThat(measured()).containsValue(days(-2));
        fixture.advance(UsedTokens.RECENT.plusSeconds(1));
        assertThat(measured()).isEmpty();
    }

    private void show(Tokens.Issued issued, boolean valid) {
        if (valid) {
            fixture.show(issued.secret());
        } else {
            assertThatExceptionOfType(UnauthenticatedException.class).isThrownBy(() -> fixture.show(issued.secret()));
        }
    }

    @Test
    void measuresNoMoreThanTheNextOnes() {
        List<Tokens.Issued> issued = IntStream.range(0, UsedTokens.MAX_MEASURED + 3)
                .mapToObj(day -> issue(Duration.ofDays(29 - day))).toList();
        issued.forEach(token -> fixture.show(token.secret()));

        assertThat(measured()).hasSize(UsedTokens.MAX_MEASURED).doesNotContainValue(days(29))
                .containsValue(days(29 - UsedTokens.MAX_MEASURED - 2));

        fixture.tokens.revoke(eve(), issued.getLast().token().id());
        assertThat(measured()).as("the next one has its place").hasSize(UsedTokens.MAX_MEASURED)
                .containsValue(days(27));
    }

    @Test
    void remembersABoundedNumberOfTokens() {
        Instant now = fixture.instant();
        for (int i = 0; i < UsedTokens.MAX_KEPT; i++) {
            fixture.used.note(token(i, now), now);
        }
        Token late = token(UsedTokens.MAX_KEPT, now.minusSeconds(1));

        fixture.used.note(late, now);
        assertThat(measured()).hasSize(UsedTokens.MAX_MEASURED).doesNotContainKey(late.id() + " of eve");

        fixture.advance(UsedTokens.RECENT.plusSeconds(1));
        assertThat(measured()).isEmpty();
        fixture.used.note(late, fixture.instant());
        assertThat(measured()).as("there is room again").containsOnlyKeys(late.id() + " of eve");
    }

    /** One that has ended, so it need not be in the store. */
    private static Token token(int number, Instant end) {
        return new Token(new TokenId("%016x".formatted(number)), "eve", Role.READER, "a test",
                end.minus(QUARTER), end, SecretsRight.NONE);
    }

    private Tokens.Issued issue(Duration ttl) {
        return fixture.token(eve(), null, ttl);
    }

    private Caller eve() {
        return fixture.logIn("eve", PASSWORD);
    }

    private Map<String, Double> measured() {
        fixture.used.look();
        return fixture.meters.find("roster.token.remaining").gauges().stream().collect(Collectors.toMap(
                gauge -> gauge.getId().getTag("token") + " of " + gauge.getId().getTag("user"), Gauge::value));
    }

    private static double days(int days) {
        return Duration.ofDays(days).toSeconds();
    }
}
