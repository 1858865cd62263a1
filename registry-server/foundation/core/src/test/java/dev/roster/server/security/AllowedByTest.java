package dev.roster.server.security;

import static dev.roster.server.security.SecurityFixture.ADMIN;
import static dev.roster.server.security.SecurityFixture.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.AuditSink.Deed;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** By which role or grant somebody was allowed to do something, as the audit log names it. */
class AllowedByTest {
    private static final NamespaceName SHOP = new NamespaceName("shop");

    private final SecurityFixture fixture = new SecurityFixture();
    private final Grants grants = new Grants(fixture.store, fixture);

    @BeforeEach
    void makeEve() {
        fixture.user("eve", Role.NONE);
    }

    @AfterEach
    void end() {
        AuditContext.end();
    }

    private void grant(Grantee holder, String... texts) {
        grants.put(ADMIN, SHOP, holder, Arrays.stream(texts).map(Grant::parse).toList(), null);
    }

    private static AccessScope item(String name) {
        return AccessScope.of(Kind.ITEMS, SHOP, name);
    }

    /** Begins an act of eve. */
    private Caller begin() {
        Caller eve = fixture.logIn("eve", PASSWORD);
        AuditContext.begin(eve, "config.publish", Map.of(), null);
        return eve;
    }

    private static @Nullable String allowedBy() {
        return AuditContext.current().orElseThrow().allowedBy();
    }

    @Test
    void namesTheGrant() {
        grant(Grantee.of(new UserName("eve")), "reader", "editor items/orders-*", "editor services/a");

        begin().require(Role.EDITOR, item("orders-production"));

        assertThat(allowedBy()).isEqualTo("editor items/orders-* in shop");
    }

    @Test
    void namesWhatGaveTheHighestRoleThatWasNeeded() {
        grant(Grantee.of(new UserName("eve")), "reader", "editor items/a", "editor items/b");
        Caller eve = begin();

        eve.require(Role.READER, AccessScope.of(SHOP));
        eve.require(Role.EDITOR, item("a"));
        eve.require(Role.READER, item("b"));
        AuditContext.outside(() -> {
            eve.require(Role.EDITOR, item("b"));
            return true;
        });

        assertThat(allowedBy()).isEqualTo("editor items/a in shop, editor items/b in shop");
    }

    @Test
    void namesTheGroupThatHasIt() {
        UserName payments = new UserName("payments");
        new Groups(fixture.store, fixture).put(ADMIN, payments, Role.READER,
                new TreeSet<>(List.of(new UserName("eve"))));
        grant(Grantee.ofGroup(payments), "editor items");

        begin().require(Role.READER, AccessScope.EVERYWHERE);
        assertThat(allowedBy()).isEqualTo("reader everywhere by group:payments");

        begin().require(Role.EDITOR, item("orders"));
        assertThat(allowedBy()).isEqualTo("editor items in shop by group:payments");

        grant(Grantee.of(new UserName("eve")), "editor items");
        begin().require(Role.EDITOR, item("orders"));
        assertThat(allowedBy()).as("what one has oneself comes first").isEqualTo("editor items in shop");
    }

    @Test
    void namesAllThatMayHaveAPartInWhatIsDoneToMany() {
        grant(Grantee.of(new UserName("eve")), "reader", "editor services/a", "editor services/b*", "editor items");

        begin().requireSomewhere(Role.EDITOR, SHOP, Kind.SERVICES);

        assertThat(allowedBy()).isEqualTo("editor services/a in shop, editor services/b* in shop");
    }

    @Test
    void namesNothingWhereSomethingWasForbidden() {
        grant(Grantee.of(new UserName("eve")), "reader");
        Caller eve = begin();
        eve.require(Role.READER, AccessScope.of(SHOP));

        assertThatExceptionOfType(ForbiddenException.class).isThrownBy(() -> eve.require(Role.EDITOR, item("a")));

        AuditContext.Act act = AuditContext.current().orElseThrow();
        assertThat(Deed.of(act, "forbidden").allowedBy()).isNull();
        assertThat(Deed.of(act, "version-mismatch").allowedBy()).isEqualTo("reader in shop");
    }
}
