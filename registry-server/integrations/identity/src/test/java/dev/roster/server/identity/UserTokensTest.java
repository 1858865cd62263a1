package dev.roster.server.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.JWTClaimsSet;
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
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Opaque access tokens, and tokens without a scope. The tokens are signed here; no provider is called. */
class UserTokensTest {
    private static final RSAKey KEY = new TestProvider.Keys().present();
    private static final String GOOGLE = "https://accounts.google.com";
    private static final String OKTA = "https://okta.example.org";

    /** An access token and its hash, from the examples of OpenID Connect Core. */
    private static final String ACCESS = "jHkWEdUXMU1BwAsC4vtUsZwnNvTIxEl0z9K3vx5KF0Y";
    private static final String HASH = "77QmUPtjPfzWtF2AnpK9RQ";

    private final MovableClock clock = new MovableClock();
    private final TokenPairs pairs = new TokenPairs(Set.of("roster"), null);
    private final List<String> asked = new ArrayList<>();
    private String issuer = GOOGLE;
    private UserTokens users = new UserTokens("email", List.of("email", "hd"),
            rules("example.org=staff", "eve@example.org=platform", "ann@gmail.com=guests"), null, pairs, null);

    private static GroupNames rules(String... rules) {
        return GroupNames.of(Stream.of(rules).map(GroupRule::valueOf).toList());
    }

    private String identity(UnaryOperator<JWTClaimsSet.Builder> changes) {
        return TestProvider.sign(changes.apply(new JWTClaimsSet.Builder().issuer(issuer).subject("1").audience("roster")
                .claim("azp", "roster").claim("at_hash", HASH).claim("email", "eve@example.org")
                .claim("email_verified", true).claim("hd", "example.org")
                .expirationTime(Date.from(clock.instant().plusSeconds(3600)))).build(), KEY);
    }

    private String pair(UnaryOperator<JWTClaimsSet.Builder> changes) {
        return identity(changes) + "~" + ACCESS;
    }

    private Person identify(String bearer) {
        return (Person) new TokenProvider(new Issuer("sso", URI.create(issuer), Set.of("roster"), null, null, null),
                users, () -> new JWKSet(KEY.toPublicJWK()), clock, new SimpleMeterRegistry())
                .identify(new Credentials.Bearer(bearer)).orElseThrow();
    }

    private void rejects(String bearer, String reason) {
        assertThatExceptionOfType(UnauthenticatedException.class).isThrownBy(() -> identify(bearer))
                .withMessageContaining(reason).withMessageNotContaining(ACCESS);
    }

    private void useUserInfo(UserInfo.Source source) {
        issuer = OKTA;
        users = new UserTokens("preferred_username", List.of("groups"), rules(), null,
                new TokenPairs(Set.of("roster"), new UserInfo("sso", token -> {
                    asked.add(token);
                    return source.fetch(token);
                }, clock)), null);
    }

    @Test
    void acceptsAPairAndMapsAddressAndDomain() {
        Person eve = identify(pair(claims -> claims));

        assertThat(eve.name()).isEqualTo("eve@example.org");
        assertThat(eve.groups()).extracting(UserName::value).containsExactly("platform", "staff");
        assertThat(eve.end()).isEqualTo(clock.instant().plusSeconds(3600));
        assertThat(identify(pair(claims -> claims.claim("email", "ann@gmail.com").claim("hd", null))).groups())
                .containsExactly(new UserName("guests"));
    }

    @Test
    void rejectsAnIdentityTokenWithoutItsAccessToken() {
        String identity = identity(claims -> claims);

        rejects(identity, "it is an identity token");
        for (String other : List.of("", "another", HASH, identity, ACCESS + "~")) {
            rejects(identity + "~" + other, "at_hash");
        }
        rejects(pair(claims -> claims.claim("at_hash", null)), "at_hash");
    }

    @Test
    void rejectsPairsOfOtherClientsAndExpiredOnes() {
        rejects(pair(claims -> claims.audience("wiki").claim("azp", "wiki")), "aud");
        rejects(pair(claims -> claims.claim("azp", "wiki")), "another client");
        rejects(pair(claims -> claims.audience(List.of("roster", "wiki")).claim("azp", null)), "another client");
        rejects(pair(claims -> claims.expirationTime(Date.from(clock.instant()))), "Expired");
    }

    @Test
    void rejectsPairsUnlessSwitchedOn() {
        users = new UserTokens("email", List.of("hd"), rules("example.org=staff"), null, null, null);

        rejects(pair(claims -> claims), "opaque-access-tokens is false");
    }

    @Test
    void rejectsAccountsThatNoRuleNames() {
        rejects(pair(claims -> claims.claim("email", "bob@gmail.com").claim("hd", null)), "has no group");
        rejects(pair(claims -> claims.claim("email", "bob@other.org").claim("hd", "other.org")), "has no group");

        users = new UserTokens("email", List.of("groups"), rules(), null, pairs, null);
        rejects(pair(claims -> claims), "has no group");
    }

    @Test
    void ignoresAddressesThatTheProviderDoesNotVouchFor() {
        rejects(pair(claims -> claims.claim("email_verified", false)), "not verified");
        rejects(pair(claims -> claims.claim("email_verified", null)), "not verified");
        rejects(pair(claims -> claims.claim("hd", null)), "not verified");

        issuer = OKTA;
        users = new UserTokens("sub", List.of("email"), rules("eve@example.org=platform"), null, pairs, null);
        rejects(pair(claims -> claims.claim("email_verified", false)), "has no group");
        assertThat(identify(pair(claims -> claims.claim("hd", null))).groups()).hasSize(1);
    }

    /** Every service account of Google can get an identity token for any audience. */
    @Test
    void rejectsGooglesIdentityTokensForAnotherParty() {
        rejects(identity(claims -> claims.claim("at_hash", null).claim("azp", "1234")), "it is an identity token");
    }

    @Test
    void knowsAccessTokensByAConfiguredClaim() {
        issuer = OKTA;
        users = new UserTokens("email", List.of("groups"), rules(), "api", null, null);

        assertThat(identify(identity(claims -> claims.claim("at_hash", null).claim("api", true))).name())
                .isEqualTo("eve@example.org");
        rejects(identity(claims -> claims.claim("at_hash", null)), "it is an identity token");
        rejects(identity(claims -> claims.claim("api", true)), "it is an identity token");
    }

    @Test
    void readsGroupsAtUserInfoForValidPairsOnly() {
        useUserInfo(_ -> Optional.of(Map.of("sub", "1", "preferred_username", "eve", "groups", List.of("platform"))));

        rejects(identity(claims -> claims) + "~another", "at_hash");
        rejects(pair(claims -> claims.claim("azp", "wiki")), "another client");
        assertThat(asked).isEmpty();

        assertThat(identify(pair(claims -> claims)).groups()).containsExactly(new UserName("platform"));
        rejects(pair(claims -> claims.subject("2")), "sub");
        assertThat(asked).containsExactly(ACCESS);
    }

    @Test
    void pausesAfterUserInfoHasRejectedOrFailed() {
        useUserInfo(_ -> {
            if (asked.size() > 1) {
                throw new IOException("connection refused");
            }
            return Optional.empty();
        });
        String pair = pair(claims -> claims);

        rejects(pair, "UserInfo rejects");
        rejects(pair, "UserInfo rejects");
        assertThat(asked).hasSize(1);

        clock.advance(UserInfo.PAUSE);
        assertThatExceptionOfType(ProviderAwayException.class).isThrownBy(() -> identify(pair));
        assertThatExceptionOfType(ProviderAwayException.class).isThrownBy(() -> identify(pair));
        assertThat(asked).hasSize(2);
    }

    /** Each call starts the next one before it returns, so all are under way at once. */
    @Test
    void boundsConcurrentCallsOfUserInfo() {
        List<UserInfo> self = new ArrayList<>();
        UserInfo nested = new UserInfo("sso", token -> {
            asked.add(token);
            return Optional.of(token.equals("last") ? Map.of() : self.getFirst().claims(token + "x"));
        }, clock);
        self.add(nested);

        assertThatExceptionOfType(ProviderAwayException.class).isThrownBy(() -> nested.claims("x"));

        assertThat(asked).hasSize(UserInfo.MAX_CALLS);
        assertThat(nested.claims("last")).isEmpty();
    }

    @Test
    void findsNestedClaimsAndThoseWithDotsInTheirNames() {
        users = new UserTokens("email",
                List.of("realm_access.roles", "https://example.org/groups", "resource_access.a.b.roles"), rules(), null,
                pairs, null);

        assertThat(identify(pair(claims -> claims.claim("realm_access", Map.of("roles", List.of("a")))
                .claim("https://example.org/groups", "b")
                .claim("resource_access", Map.of("a.b", Map.of("roles", List.of("c")))))).groups())
                .extracting(UserName::value).containsExactly("a", "b", "c");
    }

    @Test
    void takesEachProvidersStableIdAndOnlyAVerifiedAddress() {
        assertThat(identify(pair(claims -> claims)).origin())
                .isEqualTo(new ExternalIdentity.Origin(GOOGLE, "1", List.of("eve@example.org"), null));
        assertThat(identify(pair(claims -> claims.claim("tid", "t").claim("oid", "entra"))).origin().subject())
                .isEqualTo("entra");
        assertThat(identify(pair(claims -> claims.claim("cid", "c").claim("uid", "okta"))).origin().subject())
                .isEqualTo("okta");
        assertThat(identify(identity(
                claims -> claims.claim("at_hash", null).claim("scope", "openid").claim("email_verified", false)))
                .origin().emails()).isEmpty();
    }

    @Test
    void aProviderThatHasMovedKeepsItsAccounts() {
        ExternalIdentity.Origin before = identify(pair(claims -> claims)).origin();
        issuer = OKTA;
        users = new UserTokens("email", List.of("hd"), rules("example.org=staff"), null, pairs, URI.create(GOOGLE));

        assertThat(identify(pair(claims -> claims)).origin()).isEqualTo(before);
    }
}
