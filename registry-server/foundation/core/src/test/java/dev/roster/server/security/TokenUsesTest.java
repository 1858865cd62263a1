package dev.roster.server.security;

import static dev.roster.server.security.SecurityFixture.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessException.AccessConflictException;
import dev.roster.server.security.TokenUses.Use;
import dev.roster.server.security.Tokens.Issued;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What is remembered of the use of tokens, and what can be taken away from them by it. */
class TokenUsesTest {
    private static final NamespaceName SHOP = new NamespaceName("shop");
    private static final NamespaceName STOCK = new NamespaceName("stock");

    private final SecurityFixture fixture = new SecurityFixture();
    private final TokenUses uses = new TokenUses(fixture.store, fixture);

    @BeforeEach
    void makeAUser() {
        fixture.user("eve", Role.ADMIN);
    }

    private Issued token() {
        return fixture.token(fixture.logIn("eve", SecurityFixture.PASSWORD), null, null);
    }

    @Test
    void knowsAtEveryMemberWhatAnyHasSeen() {
        Issued token = token();
        Caller caller = fixture.show(token.secret());
        uses.note(caller, Role.READER, SHOP);
        uses.store();
        TokenUses other = new TokenUses(fixture.store, fixture);
        fixture.advance(Duration.ofMinutes(5));
        other.note(caller, Role.EDITOR, STOCK);
        other.store();

        Use known = uses.find(token.token().id()).orElseThrow();
        assertThat(known.namespaces()).containsExactly(SHOP, STOCK);
        assertThat(known.role()).isEqualTo(Role.EDITOR);
        assertThat(known.last()).isEqualTo(fixture.instant());
        assertThat(known.everywhere()).isFalse();
        assertThat(known.address()).isEqualTo(caller.address());
    }

    @Test
    void writesNothingForWhatIsKnown() {
        Caller caller = fixture.show(token().secret());
        uses.note(caller, Role.READER, SHOP);
        uses.store();
        long revision = fixture.store.view().revision().value();

        fixture.advance(Duration.ofMinutes(59));
        uses.note(caller, Role.READER, SHOP);
        uses.store();
        assertThat(fixture.store.view().revision().value()).isEqualTo(revision);

        fixture.advance(Duration.ofMinutes(2));
        uses.note(caller, Role.NONE, null);
        uses.store();
        assertThat(fixture.store.view().revision().value()).as("once an hour").isEqualTo(revision + 1);
    }

    @Test
    void forgetsTokensThatAreGone() {
        Issued token = token();
        uses.note(fixture.show(token.secret()), Role.READER, SHOP);
        uses.store();
        fixture.tokens.revoke(ADMIN, token.token().id());
        uses.store();

        assertThat(uses.find(token.token().id())).isEmpty();
    }

    @Test
    void takesAwayWhatATokenWasNotUsedFor() {
        Issued token = token();
        Caller caller = fixture.show(token.secret());
        assertThatExceptionOfType(AccessConflictException.class)
                .isThrownBy(() -> fixture.tokens.narrow(ADMIN, token.token().id(), null));
        uses.note(caller, Role.EDITOR, SHOP);
        Use use = uses.find(token.token().id()).orElseThrow();
        assertThat(token.token().mayMoreThan(use)).isTrue();

        Token narrower = fixture.tokens.narrow(ADMIN, token.token().id(), use).token();

        Caller now = fixture.show(token.secret());
        assertThat(now.may(Role.EDITOR, AccessScope.of(SHOP))).isTrue();
        assertThat(now.may(Role.ADMIN, AccessScope.of(SHOP))).isFalse();
        assertThat(now.may(Role.READER, AccessScope.of(STOCK))).isFalse();
        assertThat(narrower.mayMoreThan(use)).isFalse();
        assertThatExceptionOfType(AccessConflictException.class)
                .isThrownBy(() -> fixture.tokens.narrow(ADMIN, token.token().id(), use));
    }

    @Test
    void neverWidensALimitedToken() {
        Token limited = new Token(new TokenId("0123456789abcdef"), "eve", Role.EDITOR, "a test",
                fixture.instant(), fixture.instant(), SecretsRight.NONE, TokenScope.of(new java.util.TreeMap<>(
                        java.util.Map.of(SHOP, List.of(Grant.parse("reader items/orders")))), null));
        Use use = new Use(fixture.instant(), "10.0.0.1", Role.EDITOR, false, new TreeSet<>(List.of(SHOP, STOCK)));

        assertThat(limited.narrowedTo(use).scope()).isEqualTo(limited.scope());
    }
}
