package dev.roster.server.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class TokenExpiriesTest {
    private static final NamespaceName SHOP = new NamespaceName("shop");
    private static final ApplicationName ORDERS = new ApplicationName(SHOP, "orders");

    private final SecurityFixture fixture = new SecurityFixture();
    private final TokenUses uses = new TokenUses(fixture.store, fixture);
    private final TokenExpiries expiries = new TokenExpiries(fixture.store, uses, fixture);
    private final Applications applications = new Applications(fixture.store, fixture.random, fixture);

    @Test
    void reportsATokenInItsLastTwoWeeksWhileItIsUsed() {
        Tokens.Issued issued = issue(Duration.ofDays(365), Duration.ZERO);
        useAfter(Duration.ofDays(350), issued);
        assertThat(reported()).isEmpty();

        useAfter(Duration.ofDays(2), issued);
        assertThat(reported()).containsExactly(issued.token().expiresAt());
        assertThat(expiries.in(SecurityFixture.ADMIN, new NamespaceName("stock"))).isEmpty();

        fixture.advance(Duration.ofDays(2));
        assertThat(reported()).isEmpty();
    }

    @Test
    void reportsARenewableTokenOnlyIfItIsStillUsedAfterRenewalWasDue() {
        Tokens.Issued issued = issue(Duration.ofHours(1), Duration.ofDays(90));
        useAfter(Duration.ofMinutes(30), issued);
        fixture.advance(Duration.ofMinutes(15));
        assertThat(reported()).isEmpty();

        useAfter(Duration.ZERO, issued);
        assertThat(reported()).containsExactly(issued.token().expiresAt());
    }

    @Test
    void reportsTheFirstEndOfRenewalUntilThatTokenIsRevoked() {
        Tokens.Issued first = issue(Duration.ofHours(1), Duration.ofDays(3));
        Tokens.Issued second = issue(Duration.ofHours(1), Duration.ofDays(5));
        useAfter(Duration.ZERO, first);
        useAfter(Duration.ZERO, second);
        assertThat(reported()).containsExactly(first.token().scope().renewableUntil());

        fixture.tokens.revoke(SecurityFixture.ADMIN, first.token().id());
        issue(Duration.ofDays(365), Duration.ZERO);
        assertThat(reported()).containsExactly(second.token().scope().renewableUntil());
    }

    private Tokens.Issued issue(Duration ttl, Duration renewableFor) {
        applications.put(SecurityFixture.ADMIN, ORDERS, null);
        return applications.issue(SecurityFixture.ADMIN, ORDERS, "a test", ttl, false, renewableFor);
    }

    private void useAfter(Duration time, Tokens.Issued issued) {
        fixture.advance(time);
        uses.note(fixture.show(issued.secret()), Role.READER, SHOP);
    }

    private List<Instant> reported() {
        return expiries.in(SecurityFixture.ADMIN, SHOP).stream().map(TokenExpiries.Expiry::at).toList();
    }
}
