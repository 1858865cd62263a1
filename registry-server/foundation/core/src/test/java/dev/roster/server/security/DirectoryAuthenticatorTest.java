package dev.roster.server.security;

import static dev.roster.server.security.SecurityFixture.ADMIN;
import static dev.roster.server.security.SecurityFixture.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessException.ProviderAwayException;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.ExternalIdentity.Person;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DirectoryAuthenticatorTest {
    private static final Duration HOLDS = Duration.ofMinutes(10);
    private static final String ADDRESS = "192.0.2.7";

    private final SecurityFixture fixture = new SecurityFixture();
    private final Groups groups = new Groups(fixture.store, fixture);
    private final List<String> asked = new ArrayList<>();
    private boolean away;
    private final Directory directory = new Directory() {
        @Override
        public Optional<Person> lookUp(String name, ExternalIdentity.@Nullable Origin origin) {
            throw new AssertionError("signing in needs the password");
        }

        @Override
        public String name() {
            return "corp";
        }

        @Override
        public Optional<Person> find(String name, String password) {
            asked.add(name);
            if (away) {
                throw new ProviderAwayException("corp", Duration.ofSeconds(5));
            }
            return password.equals("there")
                    ? Optional.of(new Person("corp", name.substring(name.indexOf('\\') + 1),
                            new TreeSet<>(Set.of(new UserName("platform"))),
                            fixture.instant().plus(HOLDS)))
                    : Optional.empty();
        }
    };
    private final Authenticator authenticator = new DirectoryAuthenticator(fixture.authenticator, directory,
            fixture.store, fixture.callers, new AuditLog(), fixture.random, fixture, fixture::advance, () -> true);

    @BeforeEach
    void makeGroup() {
        fixture.user("bob", Role.READER);
        groups.put(ADMIN, new UserName("platform"), Role.EDITOR, null);
    }

    private Caller logIn(String name, String password) {
        return authenticator.authenticate(new Credentials.Password(name, password), ADDRESS);
    }

    private static Rights byGroup(Role role) {
        return Rights.of(role).by(Map.of(Rights.reason(role), new UserName("platform")));
    }

    @Test
    void letsPeopleInWithWhatTheirGroupsMay() {
        Caller eve = logIn("Eve", "there");

        assertThat(eve.name()).isEqualTo("eve@corp");
        assertThat(eve.rights()).isEqualTo(byGroup(Role.EDITOR));
        assertThat(eve.means()).isEqualTo(Caller.Means.PASSWORD);
        assertThat(logIn("eve@corp", "there").name()).isEqualTo("eve@corp");
        assertThat(asked).as("it is asked once").containsExactly("eve");

        fixture.advance(HOLDS);
        logIn("eve", "there");
        assertThat(asked).hasSize(2);
    }

    @Test
    void passesANameWithADomainToTheDirectory() {
        assertThat(logIn("EXAMPLE\\Bob", "there").name()).isEqualTo("bob@corp");
        for (String invalid : List.of("\\eve", "example\\", "a\\b\\eve", "a b\\eve")) {
            assertThatExceptionOfType(UnauthenticatedException.class).isThrownBy(() -> logIn(invalid, "there"));
        }
        assertThat(asked).containsExactly("example\\bob");
    }

    @Test
    void leavesANameToTheUserWhoHasIt() {
        assertThat(logIn("bob", PASSWORD).name()).isEqualTo("bob");
        assertThatExceptionOfType(UnauthenticatedException.class).isThrownBy(() -> logIn("bob", "there"));
        assertThat(asked).isEmpty();

        assertThat(logIn("bob@corp", "there").name()).isEqualTo("bob@corp");
    }

    @Test
    void letsUsersInWhileTheDirectoryIsAway() {
        Caller eve = logIn("eve", "there");
        away = true;

        assertThat(logIn("bob", PASSWORD).name()).isEqualTo("bob");
        assertThat(logIn("eve", "there")).isEqualTo(eve);
        assertThatExceptionOfType(ProviderAwayException.class).isThrownBy(() -> logIn("ann", "there"));
    }

    @Test
    void slowsDownWhoGuesses() {
        for (int i = 0; i < LoginThrottle.FAILURES_PER_USER; i++) {
            String name = List.of("eve", "EVE@corp", "domain" + i + "\\eve").get(i % 3);
            assertThatExceptionOfType(UnauthenticatedException.class).isThrownBy(() -> logIn(name, "guess"));
        }
        Instant begin = fixture.instant();

        assertThatExceptionOfType(UnauthenticatedException.class).isThrownBy(() -> logIn("eve", "guess"));

        assertThat(Duration.between(begin, fixture.instant())).isEqualTo(Duration.ofSeconds(6));
    }

    @Test
    void givesTokensForADayThatDoWhatTheGroupsMay() {
        Caller eve = logIn("eve", "there");
        Tokens.Issued issued = fixture.tokens.issue(eve, "console", null, null);

        Caller byToken = fixture.show(issued.secret());
        assertThat(byToken.name()).isEqualTo("eve@corp");
        assertThat(byToken.rights()).isEqualTo(byGroup(Role.EDITOR));
        groups.put(ADMIN, new UserName("platform"), Role.READER, null);
        assertThat(fixture.show(issued.secret()).rights()).isEqualTo(byGroup(Role.READER));
        assertThat(fixture.tokens.list(byToken, 10, null).items()).hasSize(1);

        assertThatExceptionOfType(InvalidArgumentException.class)
                .isThrownBy(() -> fixture.tokens.issue(eve, "for ever", null, Duration.ofDays(30)));
        assertThatExceptionOfType(ForbiddenException.class).isThrownBy(byToken::requireKnownLater);
        fixture.tokens.revoke(byToken, issued.token().id());
        assertThatExceptionOfType(UnauthenticatedException.class).isThrownBy(() -> fixture.show(issued.secret()));
    }

    @Test
    void endsWhatIsOpenWhenAnAnswerOfTheDirectoryIsOld() {
        Reauthorization reauthorization = new StoredReauthorization(fixture.store, fixture.callers, fixture);
        Caller eve = logIn("eve", "there");

        assertThat(reauthorization.bound(eve, Duration.ofHours(1))).isEqualTo(HOLDS);
        assertThat(reauthorization.holds(eve)).isTrue();
        groups.put(ADMIN, new UserName("platform"), Role.READER, null);
        assertThat(reauthorization.holds(eve)).isFalse();
        fixture.advance(HOLDS);
        assertThat(reauthorization.bound(eve, Duration.ofHours(1))).isZero();
        assertThatExceptionOfType(UnauthenticatedException.class).isThrownBy(() -> reauthorization.present(eve));
    }
}
