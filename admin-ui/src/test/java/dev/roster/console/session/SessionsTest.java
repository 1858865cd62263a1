package dev.roster.console.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.roster.api.security.IssuedToken;
import dev.roster.api.security.Role;
import dev.roster.console.fake.FakeRoster;
import dev.roster.console.gateway.AccessToken;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.gateway.ServerAwayException;
import dev.roster.console.provider.ProviderException;
import dev.roster.console.provider.ProviderTokens;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Two console processes in front of one server. */
class SessionsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final Duration LIFETIME = Duration.ofMinutes(5);

    private Instant now = Instant.parse("2026-11-21T10:00:00Z");
    private final FakeRoster server = new FakeRoster(() -> now);
    private final Sessions one = process();
    private final Sessions other = process();
    private final List<String> usedRefreshTokens = new ArrayList<>();

    @Test
    void worksInEveryProcessAndEndsInAll() {
        SessionData data = byPassword();
        SessionSecret secret = one.open(data).secret();
        assertThat(other.find(secret).orElseThrow().user()).isEqualTo(data.user());

        other.end(secret);

        assertThat(one.find(secret)).isEmpty();
        assertThat(server.revoked()).containsExactly(data.user().tokenId());
        server.goAway();
        assertThatExceptionOfType(ServerAwayException.class).as("the copy is gone").isThrownBy(() -> one.find(secret));
    }

    @Test
    void storesWhatOnlyTheCookieDecrypts() {
        SessionData data = byPassword();
        SessionSecret secret = one.open(data).secret();

        String stored = server.sessions().find(secret.handle()).orElseThrow().data();

        assertThat(new String(Base64.getUrlDecoder().decode(stored), StandardCharsets.ISO_8859_1))
                .doesNotContain(data.user().token().secret());
        assertThat(List.of(secret.handle(), secret.id()))
                .allMatch(text -> SessionData.decrypt(one.parse(text).orElseThrow(), stored).isEmpty());
        assertThat(secret.decrypt("another purpose", stored)).isEmpty();
    }

    @Test
    void readsTheFirstStoredFormat() {
        SessionSecret secret = one.parse("A".repeat(43)).orElseThrow();
        SessionData data = new SessionData(new ConsoleUser("eve@sso", Role.EDITOR, null, new AccessToken("a")),
                tokens("a", "r"));
        String sample = "z6tIvU7tsfPRU2TVHfny6yE7ijpiEgzEQgDiU7UN7pojtSqsAxTejDXP34lBK_BhjlA5Lh2O4tCGUOqYegtVOhphuC"
                + "N4I9O9XiAseU_lZtJ6UeIRWANDkEwx3g6nsEd1waVyOK0fNySDvik1gRbaJtrj2HWUTeapKgWypXMOM3GqyiYKavgX"
                + "FFyZp2mkYk27da4R3xxZzZMrrCr-4c0dquhVJ7u6neL0ShUZW7OqNa_7Ya6r9nDS5SS41QneJDfR7F3AZIN3o1nVxL"
                + "us_hTWmSCFDF28zj9zqayDSTXvbCSCK1ZXKLRC";

        assertThat(SessionData.decrypt(secret, sample)).contains(data);
        assertThat(secret.handle()).isEqualTo("ORVFlRXtoazpQeinI_U-GNqPtSFNIQKK4NMlpjjHwHw");
    }

    @Test
    void usesItsCopyWhileTheServerIsAwayUntilItIsIdle() {
        SessionSecret secret = one.open(byPassword()).secret();
        server.goAway();

        now = now.plus(TIMEOUT).minusSeconds(1);
        assertThat(one.find(secret)).isPresent();
        assertThatExceptionOfType(ServerAwayException.class).as("no copy").isThrownBy(() -> other.find(secret));
        now = now.plus(TIMEOUT);
        assertThatExceptionOfType(ServerAwayException.class).isThrownBy(() -> one.find(secret));
    }

    @Test
    void doesNotReviveASessionFromItsCopyWhenTheQuorumIsLost() {
        SessionSecret secret = byProvider();
        other.end(secret);

        server.failWith(FakeRoster.refused(503, "no-leader", "The cluster has no leader.", null));

        assertThatExceptionOfType(RefusedException.class).isThrownBy(() -> one.find(secret));
    }

    @Test
    void storesANewSessionLaterIfTheServerCannotAtFirst() {
        server.goAway();
        SessionSecret secret = byProvider();
        server.failWith(null);
        assertThat(one.find(secret)).isPresent();

        one.maintain();

        assertThat(other.find(secret)).isPresent();
        other.end(secret);
        assertThat(one.find(secret)).isEmpty();
    }

    @Test
    void finishesASignOutWhenTheServerIsBack() {
        SessionSecret secret = one.open(byPassword()).secret();
        server.goAway();
        one.end(secret);
        one.maintain();
        server.failWith(null);
        assertThat(one.find(secret)).isEmpty();

        one.maintain();

        assertThat(other.find(secret)).isEmpty();
        assertThat(server.revoked()).hasSize(1);
    }

    @Test
    void keepsASessionItselfThatTheServerHasNoRoomFor() {
        server.storeNoSessions();
        SessionSecret signedOut = one.open(byPassword()).secret();
        SessionSecret idle = one.open(byPassword()).secret();
        assertThat(one.find(signedOut)).isPresent();
        assertThat(other.find(signedOut)).isEmpty();

        one.end(signedOut);
        assertThat(server.revoked()).hasSize(1);
        now = now.plus(TIMEOUT);
        one.maintain();

        assertThat(server.revoked()).hasSize(2);
        assertThat(one.find(signedOut)).isEmpty();
        assertThat(one.find(idle)).isEmpty();
    }

    @Test
    void acceptsAnAnonymousCookieOnlyWhileSecurityIsOff() {
        server.setOpen(true);
        SessionSecret secret = one.open(new SessionData(new ConsoleUser("anonymous", Role.ADMIN, null, null), null))
                .secret();
        assertThat(other.find(secret)).isPresent();

        server.setOpen(false);

        assertThat(one.find(secret)).isEmpty();
    }

    @Test
    void usesEachRefreshTokenOnce() {
        SessionSecret secret = byProvider();
        ConsoleSession stale = other.find(secret).orElseThrow();
        now = now.plus(LIFETIME);

        assertThat(refresh(one, this::rotate).keepValid(one.find(secret).orElseThrow())).isTrue();
        assertThat(refresh(other, this::rotate).keepValid(stale)).isTrue();

        assertThat(usedRefreshTokens).containsExactly("r");
        assertThat(stale.user().token().secret()).isEqualTo("access+");
    }

    @Test
    void goesOnWithAValidTokenWhileAnotherProcessRefreshes() {
        SessionSecret secret = byProvider();
        now = now.plus(LIFETIME).minusSeconds(1);

        refresh(one, tokens -> {
            assertThat(refresh(other, this::rotate).keepValid(other.find(secret).orElseThrow())).isTrue();
            return rotate(tokens);
        }).keepValid(one.find(secret).orElseThrow());

        assertThat(usedRefreshTokens).containsExactly("r");
    }

    @Test
    void refreshesWithoutTheServerAndStoresTheTokensLater() {
        SessionSecret secret = byProvider();
        server.goAway();
        now = now.plus(LIFETIME);
        assertThat(refresh(one, this::rotate).keepValid(one.find(secret).orElseThrow())).isTrue();

        server.failWith(FakeRoster.refused(401, "unauthenticated", "The token has expired.", null));
        one.maintain();
        server.failWith(null);
        assertThat(one.find(secret).orElseThrow().user().token().secret()).isEqualTo("access+");
        one.maintain();

        assertThat(other.find(secret).orElseThrow().user().token().secret()).isEqualTo("access+");
    }

    @Test
    void endsEverywhereWhenTheProviderRefuses() {
        SessionSecret secret = byProvider();
        now = now.plus(LIFETIME).minusSeconds(1);

        assertThat(refresh(one, _ -> {
            throw new ProviderException.Refused("the user is disabled", null);
        }).keepValid(one.find(secret).orElseThrow())).isFalse();

        assertThat(other.find(secret)).isEmpty();
    }

    @Test
    void threeLargeTokensFitWhatTheServerStores() {
        Random random = new Random(1);
        List<String> large = Stream.generate(() -> new byte[11_000]).limit(3).map(bytes -> {
            random.nextBytes(bytes);
            return Base64.getUrlEncoder().encodeToString(bytes);
        }).toList();
        SessionData data = new SessionData(new ConsoleUser("eve@sso", Role.EDITOR, null, new AccessToken(large.get(0))),
                new ProviderTokens(large.get(0), now, now.plus(LIFETIME), large.get(1), large.get(2), null));

        SessionSecret secret = one.open(data).secret();

        assertThat(server.sessions().find(secret.handle()).orElseThrow().data().length()).isLessThan(48 * 1024);
        assertThat(other.find(secret).orElseThrow().copy().data()).isEqualTo(data);
    }

    @Test
    void readsTheCompressedFormatUpToALimit() {
        SessionSecret secret = one.parse("A".repeat(43)).orElseThrow();
        byte[] sample = Base64.getDecoder().decode("H4sIAAAAAAACA6tWKi1OLVKyqlbKS8xNVbJSSi1LdSguzlfSUSrKzwEJuLp4"
                + "hvgHAfkl+dmpeZ4pSlZ5pTk5UC5IY3FqclFqCVBlolJtrY5SQVF+WWYKyEyQuloA9JfptWEAAAA=");
        SessionData huge = new SessionData(new ConsoleUser("x".repeat(300_000), Role.NONE, null, null), null);

        assertThat(SessionData.decrypt(secret, secret.encrypt("session 2", sample)))
                .contains(new SessionData(new ConsoleUser("eve@sso", Role.EDITOR, null, new AccessToken("a")), null));
        assertThat(SessionData.decrypt(secret, huge.encrypt(secret))).isEmpty();
    }

    @Test
    void outlastsAnOutageOfTheProvider() {
        SessionSecret secret = byProvider();
        now = now.plus(LIFETIME);
        for (Sessions process : List.of(one, one, other)) {
            assertThatExceptionOfType(ProviderException.Away.class).isThrownBy(() -> refresh(process, _ -> {
                throw new ProviderException.Away("connection refused", null);
            }).keepValid(process.find(secret).orElseThrow()));
        }
        ConsoleSession session = one.find(secret).orElseThrow();
        // Unlocks it. The real server does that after some seconds.
        one.replace(session, session.copy().data());

        assertThat(refresh(one, this::rotate).keepValid(session)).isTrue();
        assertThat(other.find(secret).orElseThrow().user().token().secret()).isEqualTo("access+");
    }

    private Sessions process() {
        return new Sessions(server, TIMEOUT, () -> now, new SecureRandom());
    }

    private TokenRefresh refresh(Sessions process, UnaryOperator<ProviderTokens> provider) {
        return new TokenRefresh(provider, process, server, () -> now, time -> now = now.plus(time));
    }

    private ProviderTokens rotate(ProviderTokens present) {
        usedRefreshTokens.add(present.refresh());
        return tokens(present.access() + "+", present.refresh() + "+");
    }

    private ProviderTokens tokens(String access, String refresh) {
        return new ProviderTokens(access, now, now.plus(LIFETIME), refresh, "identity", null);
    }

    private SessionSecret byProvider() {
        return one.open(new SessionData(new ConsoleUser("eve@sso", Role.EDITOR, null, new AccessToken("access")),
                tokens("access", "r"))).secret();
    }

    private SessionData byPassword() {
        IssuedToken issued = server.signIn("admin", "correct horse battery", Duration.ofHours(12));
        return new SessionData(
                new ConsoleUser("admin", Role.ADMIN, issued.token().id(), new AccessToken(issued.secret())), null);
    }
}
