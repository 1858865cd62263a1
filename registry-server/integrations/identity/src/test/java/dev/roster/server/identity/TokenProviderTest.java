package dev.roster.server.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import dev.roster.server.fixture.MovableClock;
import dev.roster.server.security.AccessException.ProviderAwayException;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.Credentials;
import dev.roster.server.security.ExternalIdentity;
import dev.roster.server.security.ExternalIdentity.Person;
import dev.roster.server.security.UserName;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TokenProviderTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static TestProvider sso;

    private final MovableClock clock = new MovableClock();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final AtomicInteger fetched = new AtomicInteger();
    private TokenProvider provider;

    @BeforeAll
    static void start() {
        sso = TestProvider.begin();
    }

    @AfterAll
    static void stop() {
        sso.close();
    }

    @BeforeEach
    void make() {
        provider = provider(GroupNames.of(List.of()));
    }

    private TokenProvider provider(GroupNames groups) {
        Issuer issuer = new Issuer("sso", URI.create(sso.issuer()), Set.of("roster"), null, null, null);
        IssuerDocuments documents = new IssuerDocuments(issuer);
        return new TokenProvider(issuer,
                new UserTokens("preferred_username", List.of("groups"), groups, null, null, null),
                () -> {
                    fetched.incrementAndGet();
                    return documents.keys();
                }, clock, meters);
    }

    private ExternalIdentity identify(String token) {
        return provider.identify(new Credentials.Bearer(token)).orElseThrow();
    }

    private String token(UnaryOperator<JWTClaimsSet.Builder> changes) {
        return sso.token(clock.instant(), HOUR, changes);
    }

    private void refuses(String token, String reason) {
        assertThatExceptionOfType(UnauthenticatedException.class).isThrownBy(() -> identify(token))
                .withMessageStartingWith("The token of sso is not accepted: ").withMessageContaining(reason);
    }

    @Test
    void knowsWhoSomebodyIsAndTheirGroups() {
        ExternalIdentity voucher = identify(token(UnaryOperator.identity()));

        assertThat(voucher).isEqualTo(new Person("sso", "eve", new TreeSet<>(Set.of(new UserName("platform"))),
                clock.instant().plus(HOUR), new ExternalIdentity.Origin(sso.issuer(), "1234", List.of(), null)));
        assertThat(meters.get("roster.provider.keys.age").gauge().value()).isZero();
    }

    @Test
    void countsOnlyGroupsThatAreNamedWhenSomeAre() {
        provider = provider(GroupNames.of(List.of(GroupRule.valueOf("Not a group=readers"))));

        assertThat(identify(token(UnaryOperator.identity()))).isInstanceOfSatisfying(Person.class,
                person -> assertThat(person.groups()).containsExactly(new UserName("readers")));
    }

    @Test
    void refusesWhatIsNotForRosterOrOver() {
        refuses(token(claims -> claims.audience("wiki")), "aud");
        refuses(sso.token(clock.instant().minus(HOUR), HOUR, UnaryOperator.identity()), "Expired");
        refuses(token(claims -> claims.expirationTime(null)), "exp");
        refuses(token(claims -> claims.claim("preferred_username", null)), "preferred_username");
        refuses(token(claims -> claims.claim("preferred_username", " ")), "name");
        refuses(token(claims -> claims.claim("scope", null)), "access token");
        assertThat(meters.get("roster.provider.refused").counter().count()).isEqualTo(6);
    }

    @Test
    void refusesWhatTheProviderHasNotSigned() throws JOSEException {
        JWTClaimsSet claims = sso.claims(clock.instant(), HOUR).build();
        SignedJWT shared = new SignedJWT(new JWSHeader.Builder(JWSAlgorithm.HS256).keyID(sso.key().getKeyID()).build(),
                claims);
        shared.sign(new MACSigner(sso.key().toRSAPublicKey().getEncoded()));
        String good = sso.sign(claims);
        String other = sso.sign(new JWTClaimsSet.Builder(claims).claim("preferred_username", "root").build());

        refuses(new PlainJWT(claims).serialize(), "Unsecured");
        refuses(shared.serialize(), "algorithm");
        refuses(other.substring(0, other.lastIndexOf('.')) + good.substring(good.lastIndexOf('.')), "signature");
    }

    /** Providers with many tenants sign for all of them with the same keys. */
    @Test
    void leavesTokensOfOtherIssuersToOthers() {
        String other = token(claims -> claims.issuer(sso.issuer() + "/other"));

        assertThat(provider.identify(new Credentials.Bearer(other))).isEmpty();
        assertThat(provider.identify(new Credentials.Bearer("rst_x"))).isEmpty();
        assertThat(provider.identify(new Credentials.Password("eve", TestProvider.PASSWORD))).isEmpty();
    }

    @Test
    void findsANewKeyAtOnceAndAsksSeldomWhateverCallersSend() throws IOException {
        identify(token(UnaryOperator.identity()));
        clock.advance(SigningKeys.PAUSE);
        sso.rotate();

        identify(token(UnaryOperator.identity()));
        assertThat(fetched).hasValue(2);

        String unknown = TestProvider.sign(sso.claims(clock.instant(), HOUR).build(),
                new TestProvider.Keys().present());
        for (int i = 0; i < 100; i++) {
            assertThatExceptionOfType(ProviderAwayException.class).isThrownBy(() -> identify(unknown))
                    .satisfies(e -> assertThat(e.report().retryAfter()).isEqualTo(SigningKeys.PAUSE));
        }
        assertThat(fetched).hasValue(2);
        clock.advance(SigningKeys.PAUSE);
        refuses(unknown, "no matching key");
        assertThat(fetched).hasValue(3);
    }

    @Test
    void goesOnForADayWithoutTheProvider() {
        identify(token(UnaryOperator.identity()));
        TokenProvider late = provider;
        provider = provider(GroupNames.of(List.of()));
        sso.stop();
        try {
            assertThatExceptionOfType(ProviderAwayException.class)
                    .as("it has no keys yet").isThrownBy(() -> identify(token(UnaryOperator.identity())));
            provider = late;
            clock.advance(Duration.ofHours(23));
            provider.refresh();
            identify(token(claims -> claims.claim("preferred_username", "ann")));

            clock.advance(Duration.ofHours(2));
            assertThatExceptionOfType(ProviderAwayException.class)
                    .isThrownBy(() -> identify(token(claims -> claims.claim("preferred_username", "bob"))));
        } finally {
            sso.start();
        }
        clock.advance(SigningKeys.PAUSE);
        identify(token(UnaryOperator.identity()));
    }

    @Test
    void remembersATokenUntilItsEnd() {
        Credentials token = new Credentials.Bearer(token(UnaryOperator.identity()));
        assertThat(provider.known(token)).isEmpty();

        ExternalIdentity voucher = provider.identify(token).orElseThrow();
        assertThat(provider.known(token)).contains(voucher);

        clock.advance(HOUR);
        assertThat(provider.known(token)).isEmpty();
        assertThatExceptionOfType(UnauthenticatedException.class).isThrownBy(() -> provider.identify(token));
    }
}
